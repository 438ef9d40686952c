package org.justonce.library;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.SecurityContext;
import java.security.Principal;
import java.util.Objects;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.ProblemException;

/**
 * The identity of a request's sender, as the filters have set it so far.
 *
 * @param security the security context, which only a filter replaces; a login or logout keeps it
 * @param name the principal's name, or null
 * @param keyScope the {@link CallerTenant#keyScope} of the caller's idempotency keys, or null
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

  /**
   * Whether the request got another principal or tenant between this snapshot and the later one.
   */
  boolean wasReplacedBy(Caller later) {
    return Objects.equals(name, later.name)
        ? !Objects.equals(keyScope, later.keyScope)
        : !security.equals(later.security);
  }
}
