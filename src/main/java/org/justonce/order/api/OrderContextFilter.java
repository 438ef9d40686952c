package org.justonce.order.api;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;
import org.justonce.platform.CallContext;
import org.justonce.platform.Identifiers;

/** Lets the log name the order of a request, also when the operation is not reached. */
@OfOrder
@Provider
@ApplicationScoped
@Priority(Priorities.HEADER_DECORATOR)
public class OrderContextFilter implements ContainerRequestFilter {

  @Override
  public void filter(ContainerRequestContext request) {
    String id = request.getUriInfo().getPathParameters().getFirst("id");
    if (Identifiers.isWellFormed(id)) {
      CallContext.current().order(id);
    }
  }
}
