package org.justonce.library;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.SecurityContext;
import java.security.Principal;
import java.util.Objects;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.ProblemException;

/**
 * Who sends a request, as its filters have said so far.
 *
 * @param security which only a filter replaces; the operation may log in or out within it
 * @param name of the principal; null for none
 * @param keyScope as {@link CallerTenant#keyScope}; null for none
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
    } catch (ProblemException none) {
      return null;
    }
  }

  /** Whether the request has been given another principal or tenant since. */
  boolean wasReplacedBy(Caller later) {
    return Objects.equals(name, later.name)
        ? !Objects.equals(keyScope, later.keyScope)
        : !security.equals(later.security);
  }
}
