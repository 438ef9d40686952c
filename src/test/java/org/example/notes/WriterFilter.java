package org.example.notes;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;
import java.security.Principal;

/** Takes a caller's word for its name, of which the server learns nothing. */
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

  /** A caller that is known by its name alone. */
  public record Writer(String name) implements SecurityContext {

    @Override
    public Principal getUserPrincipal() {
      return () -> name;
    }

    @Override
    public boolean isUserInRole(String role) {
      return false;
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
