package org.justonce.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.util.regex.Pattern;
import org.justonce.http.KeyHeader;

/** Builds the redirects to the console's login page and back to the requested page. */
public final class LoginRedirects {

  private static final String LOGIN = "/admin/login.xhtml";
  private static final String OVERVIEW = "/admin/index.xhtml";

  /** Matches only console pages, which prevents an open redirect. */
  private static final Pattern CONSOLE_PAGE =
      Pattern.compile("/admin/[a-z-]{1,40}\\.xhtml(\\?[\\x21-\\x7e]{0,2000})?");

  private LoginRedirects() {}

  /**
   * Returns the login URL that leads back to the requested page. After a form submission, the URL
   * also makes the login page say that the form was not processed.
   *
   * @param path the path of the request, relative to the context root
   */
  static String loginUrlFor(HttpServletRequest request, String path) {
    String login = request.getContextPath() + LOGIN;
    String page = request.getQueryString() == null ? path : path + "?" + request.getQueryString();
    boolean wasFormSubmission = !KeyHeader.isSafe(request.getMethod());
    if (!path.endsWith(".xhtml") || (page.equals(OVERVIEW) && !wasFormSubmission)) {
      return login;
    }
    return login + (wasFormSubmission ? "?refused=" : "?page=") + URLEncoder.encode(page, UTF_8);
  }

  /** The target after login: the page if it is a console page, otherwise the overview. */
  public static String pageOrOverview(String page) {
    return page != null && CONSOLE_PAGE.matcher(page).matches() ? page : OVERVIEW;
  }
}
