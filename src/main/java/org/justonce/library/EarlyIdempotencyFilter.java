package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.ext.Provider;
import org.justonce.idempotency.IdempotencyFilter;
import org.justonce.idempotency.Idempotent;

/**
 * Claims or replays at the priority of version 1.0.0, if {@link Compatibility} asks for that. The
 * application's later filters then run in the key's transaction, and not for replays.
 */
@Idempotent
@Provider
@ApplicationScoped
@Typed(EarlyIdempotencyFilter.class)
@Priority(Priorities.USER)
public class EarlyIdempotencyFilter extends IdempotencyFilter {

  @Inject private Compatibility compatibility;

  @Override
  public void filter(ContainerRequestContext context) {
    if (compatibility.isVersion100()) {
      super.filter(context);
    }
  }
}
