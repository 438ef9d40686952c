package org.justonce.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.util.regex.Pattern;
import org.justonce.platform.KeyHeader;

/** The address of the console's login for who is not logged in, or not any more. */
public final class LoginAddress {

  private static final String LOGIN = "/admin/login.xhtml";
  private static final String OVERVIEW = "/admin/index.xhtml";

  /** A page of the console and its parameters, and nothing else. */
  private static final Pattern PAGE =
      Pattern.compile("/admin/[a-z-]{1,40}\\.xhtml(\\?[\\x21-\\x7e]{0,2000})?");

  private LoginAddress() {}

  /**
   * The login page, which leads back to the page that was asked for. After a form, which was not
   * taken, it says so.
   *
   * @param path of the request below the application
   */
  static String from(HttpServletRequest request, String path) {
    String login = request.getContextPath() + LOGIN;
    String page = request.getQueryString() == null ? path : path + "?" + request.getQueryString();
    boolean wasForm = !KeyHeader.isSafe(request.getMethod());
    if (!path.endsWith(".xhtml") || (page.equals(OVERVIEW) && !wasForm)) {
      return login;
    }
    return login + (wasForm ? "?refused=" : "?page=") + URLEncoder.encode(page, UTF_8);
  }

  /** Where to go after a login that was to lead to this page. */
  public static String pageOrOverview(String page) {
    return page != null && PAGE.matcher(page).matches() ? page : OVERVIEW;
  }
}
