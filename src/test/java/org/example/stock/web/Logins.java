package org.example.stock.web;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import org.example.notes.WriterFilter;

/** Filters that take a caller's word for its name, of which the server learns nothing. */
public final class Logins {

  private Logins() {}

  /** Has no priority, as most have none. The name {@code nobody} is rejected. */
  @Provider
  public static class Usual implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext context) {
      logIn(context, "User");
    }
  }

  /** Runs behind those that have no priority. */
  @Provider
  @Priority(Priorities.USER + 1000)
  public static class Late implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext context) {
      logIn(context, "Late-User");
    }
  }

  /** No filter can run behind it. */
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
