package org.example.notes;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;
import java.security.Principal;

/**
 * Takes the caller's name from the {@code Writer} header, unchecked. Only JAX-RS sees this login;
 * the server's own security does not.
 */
@Provider
@PreMatching
@Priority(Priorities.AUTHENTICATION)
public class WriterFilter implements ContainerRequestFilter {

  @Override
  public void filter(ContainerRequestContext context) {
    String name = context.getHeaderString("Writer");
    if (name != null) {
      context.setSecurityContext(new Writer(name));
    }
  }

  /** The security context of a caller that has a name, and only the role of that name. */
  public record Writer(String name) implements SecurityContext {

    @Override
    public Principal getUserPrincipal() {
      return () -> name;
    }

    @Override
    public boolean isUserInRole(String role) {
      return role.equals(name);
    }

    @Override
    public boolean isSecure() {
      return false;
    }

    @Override
    public String getAuthenticationScheme() {
      return "Writer";
    }
  }
}
