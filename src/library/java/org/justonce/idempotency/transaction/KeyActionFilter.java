package org.justonce.idempotency.transaction;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.util.Optional;
import org.justonce.http.KeyHeader;
import org.justonce.platform.KeyAction;
import org.justonce.platform.Problem;

/**
 * Notes what the operation's response means for its key, before the application's usual filters can
 * change that response. Each problem tells the sender what to do with the key.
 */
@Provider
@ApplicationScoped
@Priority(Priorities.USER + 100)
public class KeyActionFilter implements ContainerResponseFilter {

  @Context private HttpServletRequest request;

  @Inject private KeyHeader keyHeader;

  @Override
  public void filter(ContainerRequestContext context, ContainerResponseContext response) {
    Optional<KeyedRequest> keyed = KeyedRequest.of(request);
    if (response.getEntity() instanceof Problem problem && keyHeader.isPresent(request)) {
      boolean usedUp =
          keyed.isPresent() && keyed.get().response().isStoredWith(response.getStatus());
      response.setEntity(
          problem.withKeyAction(usedUp ? KeyAction.ROTATE : problem.type().keyAction()));
    }
    if (keyed.isPresent()) {
      keyed.get().response().beforeFilters(response);
      // Any other entity may still need the transaction while it is written.
      if (!response.hasEntity() || response.getEntity() instanceof Problem) {
        keyed.get().rollBackIfFailed();
      }
    }
  }
}
