package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.justonce.console.page.ConsolePage;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.platform.StoreFailure;
import org.justonce.security.ConsoleSession;

/** Logs operators in and out of the console. */
@Named("login")
@RequestScoped
public class LoginPage {

  private static final Log LOG = Log.of(LoginPage.class);

  /** A page of the console and its parameters, and nothing else. */
  private static final Pattern PAGE =
      Pattern.compile("/admin/[a-z-]{1,40}\\.xhtml(\\?[\\x21-\\x7e]{0,2000})?");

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
      ConsolePage.refusedHere(text(refusal.get()));
    } catch (IOException e) {
      LOG.trace("The browser has closed the connection", e);
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        LOG.warn("Cannot check an operator's API key", e);
      }
      ConsolePage.refusedHere(
          "Cannot check the API key because the database does not respond. Try again.");
    }
    return null;
  }

  /** Back to the page that was asked for without a session; else to the overview. */
  private static String toPage() throws IOException {
    HttpServletRequest request = ConsolePage.request();
    String page = request.getParameter("page");
    if (page == null || !PAGE.matcher(page).matches()) {
      return "/admin/index.xhtml?faces-redirect=true";
    }
    FacesContext.getCurrentInstance()
        .getExternalContext()
        .redirect(request.getContextPath() + page);
    return null;
  }

  private static String text(ConsoleSession.Refusal refusal) {
    return switch (refusal) {
      case NOT_AN_OPERATORS_KEY -> "This is not a valid API key with operator rights.";
      case TOO_MANY_FAILED ->
          "Too many invalid API keys from your address. Wait a while, then try again.";
    };
  }

  /** Back to the login. */
  public String logout() {
    session.logout(ConsolePage.request());
    return "/admin/login.xhtml?faces-redirect=true";
  }
}
