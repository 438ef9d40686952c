package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.security.Principal;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.CallerTenant;

/**
 * Gives a scope to the keys of callers that have no tenant and no login at the server: that of the
 * principal which a filter of the application has set, else one for all of them.
 */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Priorities.USER - 1)
public class UnknownCallerFilter implements ContainerRequestFilter {

  @Context private HttpServletRequest request;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.anonymous-keys", defaultValue = "true")
  private boolean anonymousKeys;

  @Override
  public void filter(ContainerRequestContext context) {
    Principal caller = context.getSecurityContext().getUserPrincipal();
    if (anonymousKeys || CallerTenant.isNamed(caller)) {
      CallerTenant.setIfUnknown(request, caller);
    }
  }
}
