package org.justonce.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.security.Principal;

/** Exposes an authenticated API client as the request's principal, as a container login would. */
public final class AuthenticatedRequest extends HttpServletRequestWrapper {

  private final ApiClient client;

  public AuthenticatedRequest(HttpServletRequest request, ApiClient client) {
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
