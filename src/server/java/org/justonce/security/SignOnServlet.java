package org.justonce.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.id.State;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.stream.Stream;
import org.justonce.node.transfer.Transfer;
import org.justonce.platform.Log;
import org.justonce.throttle.FairQueue;

/**
 * Redirects the browser to the identity provider, and logs the user in on the callback.
 *
 * <p>The callback is a cross-site request, which lacks the {@code SameSite=Strict} session cookie.
 * Each login therefore has its own cookie, named after its OAuth {@code state}.
 */
@WebServlet({"/sso/login", CodeFlow.CALLBACK_PATH})
public class SignOnServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;
  private static final Log LOG = Log.of(SignOnServlet.class);
  private static final String COOKIE_PREFIX = "justonce-sso-";
  private static final String LOGOUT_URI_ATTRIBUTE = "org.justonce.sso.logout";
  private static final int LOGIN_TIMEOUT_SECONDS = 600;

  @Inject private transient SingleSignOn singleSignOn;
  @Inject private transient ConsoleSession session;
  @Inject private transient SignOnPermits permits;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.setHeader("Cache-Control", "no-store");
    FairQueue.Permit permit = permits.forLogin(request.getRemoteAddr()).orElse(null);
    if (permit == null) {
      ConsoleAnswer.page(
          request,
          response,
          HttpServletResponse.SC_SERVICE_UNAVAILABLE,
          "Too many logins are under way",
          "Try again in a moment.");
      return;
    }
    Transfer.of(request).whenSlow(permit::close);
    try (permit) {
      OidcProvider provider = singleSignOn.provider();
      String baseUrl =
          provider
              .settings()
              .publicUrl()
              .orElseGet(() -> request.getRequestURL().toString().replaceFirst("/sso/[^/]*$", ""));
      if (request.getServletPath().equals(CodeFlow.CALLBACK_PATH)) {
        finish(provider, baseUrl, request, response);
      } else {
        begin(provider, baseUrl, request, response);
      }
    } catch (SignOnException e) {
      session.signOnFailed(request, e);
      ConsoleAnswer.page(
          request,
          response,
          HttpServletResponse.SC_FORBIDDEN,
          "You are not logged in",
          ConsoleAnswer.escaped(e.getMessage())
              + (request.getAttribute(LOGOUT_URI_ATTRIBUTE) instanceof URI logout
                  ? " <a href=\""
                      + ConsoleAnswer.escaped(logout.toString())
                      + "\">Use another account</a>"
                  : ""));
    } catch (IOException e) {
      LOG.warn("Single sign-on failed: " + e);
      ConsoleAnswer.page(
          request,
          response,
          HttpServletResponse.SC_SERVICE_UNAVAILABLE,
          "The identity provider does not respond",
          "Try again in a moment. The server's log has the cause.");
    }
  }

  private static void begin(
      OidcProvider provider,
      String baseUrl,
      HttpServletRequest request,
      HttpServletResponse response)
      throws IOException {
    State state = new State();
    String secret = ApiKeyText.random();
    setCookie(
        response,
        baseUrl,
        COOKIE_PREFIX + state,
        secret
            + "."
            + URLEncoder.encode(LoginRedirects.pageOrOverview(request.getParameter("page")), UTF_8),
        LOGIN_TIMEOUT_SECONDS);
    response.sendRedirect(new CodeFlow(provider, baseUrl, secret).begin(state).toString());
  }

  private void finish(
      OidcProvider provider,
      String baseUrl,
      HttpServletRequest request,
      HttpServletResponse response)
      throws SignOnException, IOException {
    Cookie loginCookie =
        Stream.ofNullable(request.getCookies())
            .flatMap(Stream::of)
            .filter(
                cookie ->
                    cookie.getName().equals(COOKIE_PREFIX + request.getParameter("state"))
                        && cookie.getValue().matches("[\\w-]++\\.(?:[\\w.*+-]++|%[0-9A-F]{2})*+"))
            .findFirst()
            .orElseThrow(
                () ->
                    new SignOnException(
                        "This login was not begun in this browser, or took too long. Log in again."));
    setCookie(response, baseUrl, loginCookie.getName(), "", 0);
    String code = request.getParameter("code");
    if (code == null || code.isBlank()) {
      throw SignOnException.ofProvider(
          request.getParameter("error"), request.getParameter("error_description"));
    }
    String[] secretAndPage = loginCookie.getValue().split("\\.", 2);
    CodeFlow.Login login = new CodeFlow(provider, baseUrl, secretAndPage[0]).finish(code);
    request.setAttribute(LOGOUT_URI_ATTRIBUTE, login.logoutUri());
    session.login(request, login);
    ConsoleAnswer.leadTo(
        request,
        response,
        "You are logged in",
        request.getContextPath()
            + LoginRedirects.pageOrOverview(URLDecoder.decode(secretAndPage[1], UTF_8)));
  }

  private static void setCookie(
      HttpServletResponse response, String baseUrl, String name, String value, int maxAgeSeconds) {
    response.addHeader(
        "Set-Cookie",
        name
            + "="
            + value
            + "; Max-Age="
            + maxAgeSeconds
            + "; HttpOnly; SameSite=Lax"
            + (baseUrl.startsWith("https:") ? "; Secure" : ""));
  }
}
