package org.justonce.it.archive;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

/** A filter that rejects a request with the header X-Test-Refuse after its key has been claimed. */
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE)
public class RejectingFilter implements ContainerRequestFilter {

  @Override
  public void filter(ContainerRequestContext request) {
    if (request.getHeaderString("X-Test-Refuse") != null) {
      request.abortWith(Response.status(Response.Status.CONFLICT).build());
    }
  }
}
