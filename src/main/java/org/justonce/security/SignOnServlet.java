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
import org.justonce.platform.Log;

/**
 * Leads a browser to the identity provider, and logs it in when it comes back.
 *
 * <p>It comes back from another site, without the session's {@code SameSite=Strict} cookie. So each
 * login has a cookie of its own, named after its state.
 */
@WebServlet({"/sso/login", CodeFlow.CALLBACK})
public class SignOnServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;
  private static final Log LOG = Log.of(SignOnServlet.class);
  private static final String COOKIE = "justonce-sso-";
  private static final String LOGOUT = "org.justonce.sso.logout";
  private static final int LOGIN_SECONDS = 600;

  @Inject private transient SingleSignOn singleSignOn;
  @Inject private transient ConsoleSession session;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.setHeader("Cache-Control", "no-store");
    try {
      OidcProvider provider = singleSignOn.provider();
      String base =
          provider
              .settings()
              .publicUrl()
              .orElseGet(() -> request.getRequestURL().toString().replaceFirst("/sso/[^/]*$", ""));
      if (request.getServletPath().equals(CodeFlow.CALLBACK)) {
        finish(provider, base, request, response);
      } else {
        begin(provider, base, request, response);
      }
    } catch (SignOnException e) {
      session.signOnFailed(request, e);
      ConsoleAnswer.page(
          request,
          response,
          HttpServletResponse.SC_FORBIDDEN,
          "You are not logged in",
          ConsoleAnswer.escaped(e.getMessage())
              + (request.getAttribute(LOGOUT) instanceof URI logout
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
      OidcProvider provider, String base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    State state = new State();
    String secret = ApiKeyText.random();
    setCookie(
        response,
        base,
        COOKIE + state,
        secret
            + "."
            + URLEncoder.encode(LoginAddress.pageOrOverview(request.getParameter("page")), UTF_8),
        LOGIN_SECONDS);
    response.sendRedirect(new CodeFlow(provider, base, secret).begin(state).toString());
  }

  private void finish(
      OidcProvider provider, String base, HttpServletRequest request, HttpServletResponse response)
      throws SignOnException, IOException {
    Cookie own =
        Stream.ofNullable(request.getCookies())
            .flatMap(Stream::of)
            .filter(
                cookie ->
                    cookie.getName().equals(COOKIE + request.getParameter("state"))
                        && cookie.getValue().matches("[\\w-]++\\.(?:[\\w.*+-]++|%[0-9A-F]{2})*+"))
            .findFirst()
            .orElseThrow(
                () ->
                    new SignOnException(
                        "This login was not begun in this browser, or took too long. Log in again."));
    setCookie(response, base, own.getName(), "", 0);
    String code = request.getParameter("code");
    if (code == null || code.isBlank()) {
      throw SignOnException.ofProvider(
          request.getParameter("error"), request.getParameter("error_description"));
    }
    String[] secretAndPage = own.getValue().split("\\.", 2);
    CodeFlow.SignedIn person = new CodeFlow(provider, base, secretAndPage[0]).finish(code);
    request.setAttribute(LOGOUT, person.logout());
    session.login(request, person);
    ConsoleAnswer.leadTo(
        request,
        response,
        "You are logged in",
        request.getContextPath()
            + LoginAddress.pageOrOverview(URLDecoder.decode(secretAndPage[1], UTF_8)));
  }

  private static void setCookie(
      HttpServletResponse response, String base, String name, String value, int seconds) {
    response.addHeader(
        "Set-Cookie",
        name
            + "="
            + value
            + "; Max-Age="
            + seconds
            + "; HttpOnly; SameSite=Lax"
            + (base.startsWith("https:") ? "; Secure" : ""));
  }
}
