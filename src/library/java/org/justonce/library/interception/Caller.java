package org.justonce.library.interception;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.SecurityContext;
import java.security.Principal;
import java.util.Objects;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.ProblemException;

/**
 * The identity of a request's sender, at one point in the filter chain.
 *
 * @param security the security context; a filter may replace it, a login or logout does not
 * @param name the principal's name, or null
 * @param keyScope the namespace of the caller's idempotency keys; null if none is assigned
 */
record Caller(SecurityContext security, String name, String keyScope) {

  static Caller of(ContainerRequestContext context, HttpServletRequest request) {
    SecurityContext security = context.getSecurityContext();
    Principal principal = security.getUserPrincipal();
    return new Caller(security, principal == null ? null : principal.getName(), keyScope(request));
  }

  private static String keyScope(HttpServletRequest request) {
    try {
      return CallerTenant.keyScope(request);
    } catch (ProblemException noTenant) {
      return null;
    }
  }

  /**
   * Whether a filter has changed the caller after the key was claimed, so that the key belongs to
   * the wrong one. Under the same name, that shows as another key scope. Another name alone is
   * fine: the operation itself may log in or out, which keeps the security context.
   */
  boolean wasReplacedBy(Caller later) {
    return Objects.equals(name, later.name)
        ? !Objects.equals(keyScope, later.keyScope)
        : !security.equals(later.security);
  }
}
