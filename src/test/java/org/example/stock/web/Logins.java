package org.example.stock.web;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import org.example.notes.WriterFilter;

/**
 * Login filters of different priorities. Each takes the caller's name from a header, unchecked, and
 * rejects the name {@code nobody}. Only JAX-RS sees the login; the server's own security does not.
 */
public final class Logins {

  private Logins() {}

  /** Runs at the default priority, as most filters do. */
  @Provider
  public static class Usual implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext context) {
      logIn(context, "User");
    }
  }

  /** Runs after the filters with the default priority. */
  @Provider
  @Priority(Priorities.USER + 1000)
  public static class Late implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext context) {
      logIn(context, "Late-User");
    }
  }

  @Provider
  @Priority(Integer.MAX_VALUE)
  public static class Last implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext context) {
      logIn(context, "Last-User");
    }
  }

  private static void logIn(ContainerRequestContext context, String header) {
    String name = context.getHeaderString(header);
    if ("nobody".equals(name)) {
      context.abortWith(Response.status(403).build());
    } else if (name != null) {
      context.setSecurityContext(new WriterFilter.Writer(name));
    }
  }
}
