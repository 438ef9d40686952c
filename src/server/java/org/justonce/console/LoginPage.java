package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageUrls;
import org.justonce.dialect.StoreFailure;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.security.ConsoleAnswer;
import org.justonce.security.ConsoleSession;
import org.justonce.security.LoginRedirects;
import org.justonce.security.SingleSignOn;

/** Logs operators in and out of the console. */
@Named("login")
@RequestScoped
public class LoginPage {

  private static final Log LOG = Log.of(LoginPage.class);

  @Inject private SingleSignOn singleSignOn;
  @Inject private ConsoleSession session;
  @Inject private Database database;

  private String apiKey;

  public String getApiKey() {
    return null;
  }

  public void setApiKey(String apiKey) {
    this.apiKey = apiKey;
  }

  /** To the overview; or back to the page, with the reason. */
  public String login() {
    try {
      Optional<ConsoleSession.Refusal> refusal =
          apiKey == null
              ? Optional.of(ConsoleSession.Refusal.NOT_AN_OPERATORS_KEY)
              : session.login(ConsolePage.request(), apiKey);
      if (refusal.isEmpty()) {
        return toPage();
      }
      ConsolePage.showErrorHere(text(refusal.get()));
    } catch (IOException e) {
      LOG.trace("The browser has closed the connection", e);
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        LOG.warn("Cannot check an operator's API key", e);
      }
      ConsolePage.showErrorHere(
          "Cannot check the API key because the database does not respond. Try again.");
    }
    return null;
  }

  /** Back to the page that was asked for without a session; else to the overview. */
  private static String toPage() throws IOException {
    HttpServletRequest request = ConsolePage.request();
    String page = LoginRedirects.pageOrOverview(request.getParameter("page"));
    FacesContext.getCurrentInstance()
        .getExternalContext()
        .redirect(request.getContextPath() + page);
    return null;
  }

  private static String text(ConsoleSession.Refusal refusal) {
    return switch (refusal) {
      case NOT_AN_OPERATORS_KEY -> "This is not a valid API key with operator rights.";
      case KEYS_ARE_OFF -> "Login by API key is switched off. Use single sign-on.";
      case TOO_MANY_FAILED ->
          "Too many invalid API keys from your address. Wait a while, then try again.";
    };
  }

  public boolean isByKey() {
    return singleSignOn.acceptsApiKeys();
  }

  /** Where single sign-on begins; null without it. */
  public String getSignOn() {
    HttpServletRequest request = ConsolePage.request();
    String page =
        request.getParameter(request.getParameter("refused") == null ? "page" : "refused");
    return singleSignOn.isConfigured()
        ? request.getContextPath()
            + "/sso/login?"
            + PageUrls.parameter("page", LoginRedirects.pageOrOverview(page))
        : null;
  }

  /** Back to the login, by way of the identity provider if the session has come from there. */
  public String logout() throws IOException {
    Optional<URI> atProvider = session.logout(ConsolePage.request());
    if (atProvider.isEmpty()) {
      return "/admin/login.xhtml?faces-redirect=true";
    }
    FacesContext faces = FacesContext.getCurrentInstance();
    ConsoleAnswer.leadTo(
        ConsolePage.request(),
        (HttpServletResponse) faces.getExternalContext().getResponse(),
        "You are logged out",
        atProvider.get().toString());
    faces.responseComplete();
    return null;
  }
}
