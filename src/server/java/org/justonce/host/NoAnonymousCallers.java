package org.justonce.host;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.documentation.AnonymousCallers;

/** The server authenticates every caller of an idempotent operation. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@NodeSingleton
class NoAnonymousCallers extends AnonymousCallers {

  @Override
  public boolean arePossible() {
    return false;
  }
}
