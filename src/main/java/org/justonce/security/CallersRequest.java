package org.justonce.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.security.Principal;

/** A request of a known caller, as if the container had logged it in. */
public final class CallersRequest extends HttpServletRequestWrapper {

  private final ApiClient client;

  public CallersRequest(HttpServletRequest request, ApiClient client) {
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
