package org.justonce.console;

import jakarta.faces.application.ViewExpiredException;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.justonce.admin.Sender;
import org.justonce.dialect.StoreFailure;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.admission.UnprotectedCalls;
import org.justonce.node.transfer.Transfer;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.security.ConsoleAnswer;
import org.justonce.security.CurrentCaller;
import org.primefaces.csp.CspException;

/**
 * What holds for all pages of the console: headers that keep other sites out, nothing kept by
 * caches, nothing changed by what another site has made a browser send, and a page for people when
 * something fails.
 */
@WebFilter({"/admin/*", "/jakarta.faces.resource/*"})
public class ConsoleFilter extends HttpFilter {

  private static final long serialVersionUID = 1L;

  private static final Log LOG = Log.of(ConsoleFilter.class);

  private static final String MOJARRA_LOGGER =
      "jakarta.enterprise.resource.webcontainer.faces.application";

  /** The field that makes a request a form of Faces, by whatever method it comes. */
  private static final String VIEW = "jakarta.faces.ViewState";

  /** The field that the scripts of a page add to its forms. */
  private static final String NONCE = "primefaces.nonce";

  private static final Pattern PAGE_PATH = Pattern.compile("/admin/[\\w-]+\\.xhtml");

  private static final String LOGIN = "/admin/login.xhtml";

  /** In the names of the classes by which an implementation of Faces finds the view of a form. */
  private static final String FINDS_THE_VIEW = "RestoreView";

  @Inject private transient Access access;
  @Inject private transient FormReceiver forms;
  @Inject private transient Database database;
  @Inject private transient ConcernCache concerns;
  @Inject private transient UnprotectedCalls unprotected;

  /** Faces would log a warning for each browser that does not read a script to its end. */
  @Override
  public void init() {
    Log.leaveOut("org.apache.myfaces.application.ResourceHandlerImpl", IOException.class);
    Log.leaveOut(MOJARRA_LOGGER, IOException.class);
    Log.condense(MOJARRA_LOGGER);
  }

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    request.setCharacterEncoding("UTF-8");
    ConsoleAnswer.protect(request, response);
    if (!KeyHeader.isSafe(request.getMethod()) && Sender.isAnotherSite(request)) {
      ConsoleAnswer.page(
          request,
          response,
          HttpServletResponse.SC_FORBIDDEN,
          "This request came from another site",
          "Nothing was changed. The console accepts only requests from its own pages.");
      return;
    }
    LateRedirect served = new LateRedirect(response);
    try {
      if (!forms.receive(request, response)) {
        return;
      }
      if (KeyHeader.isSafe(request.getMethod()) && request.getParameter(VIEW) != null) {
        rejectForm(request, response, 400, "A form cannot be sent as a link");
        return;
      }
      if (isLoginWithoutScripts(request)) {
        ConsoleAnswer.page(
            request,
            response,
            HttpServletResponse.SC_BAD_REQUEST,
            "The console needs JavaScript",
            "You are not logged in. Allow scripts for this page in your browser, then open it again.");
        return;
      }
      if (access.authorize(request, response)
          && checkPageExists(request, response)
          && awaitTurn(request, response)) {
        CurrentCaller.runChainAsCaller(request, served, chain);
      }
    } catch (ServletException | RuntimeException e) {
      if (served.isCommitted()) {
        throw e;
      }
      answer(request, response, e);
    } finally {
      unprotected.end(request);
      if (!KeyHeader.isSafe(request.getMethod())) {
        concerns.invalidate();
      }
      served.send();
    }
  }

  /** Sends a page for people and returns false if the console has no such page. */
  private static boolean checkPageExists(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    String path = request.getServletPath();
    if (!PAGE_PATH.matcher(path).matches()
        || request.getServletContext().getResource(path) != null) {
      return true;
    }
    ConsoleAnswer.page(
        request,
        response,
        HttpServletResponse.SC_NOT_FOUND,
        "Page not found",
        "The menu of the overview leads to every page.");
    return false;
  }

  /** False when the request has been rejected. Scripts and styles need no turn. */
  private boolean awaitTurn(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (!request.getServletPath().startsWith("/admin") || unprotected.tryBegin(request)) {
      Transfer.of(request).whenSlow(unprotected.releaseAction(request));
      return true;
    }
    response.setHeader("Retry-After", "1");
    ConsoleAnswer.page(
        request,
        response,
        HttpServletResponse.SC_SERVICE_UNAVAILABLE,
        "The server is overloaded",
        "Nothing was changed. Try again in a moment.");
    return false;
  }

  private void answer(HttpServletRequest request, HttpServletResponse response, Exception e)
      throws IOException {
    if (isOfABrokenForm(e)) {
      rejectForm(request, response, 400, "The form cannot be read");
    } else if (isOfAnEndedView(e)) {
      rejectForm(request, response, 409, "This page has expired");
    } else if (database.classify(e) != StoreFailure.OTHER) {
      ConsoleAnswer.unavailable(request, response);
    } else {
      LOG.error("A console page failed", e);
      ConsoleAnswer.page(request, response, 500, "This page failed", "The server's log says why.");
    }
  }

  /**
   * Faces would fail at it with long complaints in the log, and whoever is not logged in may send
   * as many as he likes.
   */
  private static boolean isLoginWithoutScripts(HttpServletRequest request) {
    return !KeyHeader.isSafe(request.getMethod())
        && LOGIN.equals(request.getServletPath())
        && request.getParameter(NONCE) == null;
  }

  private static void rejectForm(
      HttpServletRequest request, HttpServletResponse response, int status, String title)
      throws IOException {
    ConsoleAnswer.page(
        request,
        response,
        status,
        title,
        "Nothing was changed. Open the page again and send the form from there.");
  }

  /** What is not percent-encoded makes a container fail when it is asked for a parameter. */
  private static boolean isOfABrokenForm(Exception e) {
    for (Throwable t = e; t != null && !t.equals(t.getCause()); t = t.getCause()) {
      if (t instanceof IllegalArgumentException
          && Arrays.stream(t.getStackTrace())
              .anyMatch(frame -> frame.getMethodName().startsWith("getParameter"))) {
        return true;
      }
    }
    return false;
  }

  /**
   * A page that was sent and that this session did not show, has forgotten, or cannot read; or that
   * its scripts have not completed.
   */
  private static boolean isOfAnEndedView(Exception e) {
    for (Throwable t = e; t != null && !t.equals(t.getCause()); t = t.getCause()) {
      if (t instanceof ViewExpiredException || t instanceof CspException) {
        return true;
      }
      for (StackTraceElement frame : t.getStackTrace()) {
        if (frame.getClassName().contains(FINDS_THE_VIEW)) {
          return true;
        }
      }
    }
    return false;
  }
}
