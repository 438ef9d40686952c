package org.justonce.security;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.security.enterprise.AuthenticationStatus;
import jakarta.security.enterprise.CallerPrincipal;
import jakarta.security.enterprise.authentication.mechanism.http.HttpAuthenticationMechanism;
import jakarta.security.enterprise.authentication.mechanism.http.HttpMessageContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import org.justonce.dialect.StoreFailure;
import org.justonce.http.KeyHeader;
import org.justonce.http.RequestContext;
import org.justonce.node.transfer.RequestFraming;
import org.justonce.platform.Database;
import org.justonce.platform.Log;

/**
 * The container's way in. To the operators' part of the API with an API key on each request, see
 * {@link ApiLogin}; to the console under {@code /admin} with its session.
 *
 * <p>Source: Jakarta Authentication, Servlet Container Profile.
 */
@ApplicationScoped
public class ApiAuthenticationMechanism implements HttpAuthenticationMechanism {

  /** Of authentication, as the container and {@link HttpServletRequest#getAuthType()} say. */
  static final String TYPE = "BEARER";

  private static final Log LOG = Log.of(ApiAuthenticationMechanism.class);

  private static final String CONSOLE = "/admin";

  /**
   * What a mechanism tells the container of its kind. One that says nothing is taken for HTTP's
   * Basic by Open Liberty.
   */
  private static final String AUTHENTICATION_TYPE = "jakarta.servlet.http.authType";

  @Inject private ApiLogin login;
  @Inject private Database database;
  @Inject private KeyHeader keyHeader;
  @Inject private ConsoleSession console;

  /** Runs before every filter, so that the context of the request begins here. */
  @Override
  @SuppressWarnings("unchecked") // the map is of its time
  public AuthenticationStatus validateRequest(
      HttpServletRequest request, HttpServletResponse response, HttpMessageContext context) {
    context.getMessageInfo().getMap().put(AUTHENTICATION_TYPE, TYPE);
    return RequestContext.of(request, response, keyHeader)
        .call(() -> validate(request, response, context));
  }

  private AuthenticationStatus validate(
      HttpServletRequest request, HttpServletResponse response, HttpMessageContext context) {
    if (!context.isProtected()) {
      return context.doNothing();
    }
    if (path(request).startsWith(CONSOLE)) {
      return admitToConsole(request, response, context);
    }
    return login
        .authenticate(request, response)
        .map(client -> login(client, context))
        .orElse(AuthenticationStatus.SEND_FAILURE);
  }

  private static AuthenticationStatus login(ApiClient client, HttpMessageContext context) {
    return context.notifyContainerAboutLogin(new CallerPrincipal(client.name()), client.roles());
  }

  /** As the container has understood it: a session is no way to the API by another spelling. */
  public static String path(HttpServletRequest request) {
    return request.getPathInfo() == null
        ? request.getServletPath()
        : request.getServletPath() + request.getPathInfo();
  }

  /** Who is not logged in is shown the login page, also by a page that asks in the background. */
  private AuthenticationStatus admitToConsole(
      HttpServletRequest request, HttpServletResponse response, HttpMessageContext context) {
    try {
      Optional<ApiClient> operator = console.operator(request);
      if (operator.isPresent()) {
        CurrentCaller.attach(request, operator.get());
        return login(operator.get(), context);
      }
      RequestFraming.closeConnection(request, response);
      String login = LoginRedirects.loginUrlFor(request, path(request));
      if ("partial/ajax".equals(request.getHeader("Faces-Request"))) {
        response.setContentType("text/xml;charset=UTF-8");
        response
            .getWriter()
            .write("<partial-response><redirect url=\"" + login + "\"/></partial-response>");
      } else {
        response.sendRedirect(login);
      }
    } catch (IOException e) {
      LOG.trace("The browser has closed the connection", e);
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        LOG.warn("Cannot check an operator's console session", e);
      }
      return refuseConsole(request, response);
    }
    return AuthenticationStatus.SEND_CONTINUE;
  }

  private static AuthenticationStatus refuseConsole(
      HttpServletRequest request, HttpServletResponse response) {
    RequestFraming.closeConnection(request, response);
    try {
      ConsoleAnswer.unavailable(request, response);
    } catch (IOException e) {
      LOG.trace("The browser has closed the connection", e);
    }
    return AuthenticationStatus.SEND_FAILURE;
  }
}
