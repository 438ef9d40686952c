package org.justonce.security;

import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.Provider;
import java.util.List;

/**
 * Answers 403 to a caller without one of an operation's {@link RolesAllowed}. Jakarta REST does not
 * oblige a server to, and WildFly by default does not.
 */
@Provider
public class RoleCheck implements DynamicFeature {
  @Override
  public void configure(ResourceInfo operation, FeatureContext context) {
    RolesAllowed allowed = operation.getResourceMethod().getAnnotation(RolesAllowed.class);
    if (allowed == null) {
      allowed = operation.getResourceClass().getAnnotation(RolesAllowed.class);
    }
    if (allowed != null) {
      context.register(new OneOf(List.of(allowed.value())), Priorities.AUTHENTICATION);
    }
  }

  private record OneOf(List<String> roles) implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext request) {
      for (String role : roles) {
        if (request.getSecurityContext().isUserInRole(role)) {
          return;
        }
      }
      throw new ForbiddenException();
    }
  }
}
