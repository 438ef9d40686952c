package org.justonce.security;

import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.Optional;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.RequestContext;

/**
 * Lets only known callers to the API, also to a resource that forgot its role. A login by the
 * container would cost as much as all else that an order that is read needs; it has the operators'
 * part of the API, see web.xml. Callbacks prove themselves by their signature.
 *
 * <p>Comes before all other filters, so its place is in web.xml.
 */
public class ApiLoginFilter implements Filter {

  private static final String CALLBACKS = "/api/v1/webhooks";
  private static final String OPERATORS = "/api/v1/admin";

  @Inject private ApiLogin login;
  @Inject private KeyHeader keyHeader;

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    HttpServletRequest asked = (HttpServletRequest) request;
    HttpServletResponse answer = (HttpServletResponse) response;
    String path = ApiAuthenticationMechanism.path(asked);
    boolean isLoggedIn = isBelow(path, OPERATORS) && CurrentCaller.of(asked).isPresent();
    if (isBelow(path, CALLBACKS) || isLoggedIn) {
      CurrentCaller.serve(asked, response, chain);
      return;
    }
    Optional<ApiClient> client =
        RequestContext.of(asked, answer, keyHeader).call(() -> login.admit(asked, answer));
    if (client.isPresent()) {
      CurrentCaller.serve(new CallersRequest(asked, client.get()), response, chain);
    }
  }

  private static boolean isBelow(String path, String place) {
    return path.startsWith(place)
        && (path.length() == place.length() || path.charAt(place.length()) == '/');
  }

  /** A request of a known caller, as if the container had logged it in. */
  private static final class CallersRequest extends HttpServletRequestWrapper {

    private final ApiClient client;

    CallersRequest(HttpServletRequest request, ApiClient client) {
      super(request);
      this.client = client;
    }

    @Override
    public String getAuthType() {
      return ApiAuthenticationMechanism.TYPE;
    }

    @Override
    public String getRemoteUser() {
      return client.name();
    }

    @Override
    public Principal getUserPrincipal() {
      return client::name;
    }

    @Override
    public boolean isUserInRole(String role) {
      return client.roles().contains(role);
    }
  }
}
