package org.justonce.it.archive;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

/** Answers 409 where a header says so: after the claim, and in place of the operation. */
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE)
public class RefusingFilter implements ContainerRequestFilter {

  @Override
  public void filter(ContainerRequestContext request) {
    if (request.getHeaderString("X-Test-Refuse") != null) {
      request.abortWith(Response.status(Response.Status.CONFLICT).build());
    }
  }
}
