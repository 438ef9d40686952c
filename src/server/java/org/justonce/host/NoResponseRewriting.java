package org.justonce.host;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.response.ResponseRewriting;

/** The server's response filters only add headers, so a replay needs no protection from them. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@NodeSingleton
class NoResponseRewriting extends ResponseRewriting {

  @Override
  public boolean isPossible() {
    return false;
  }
}
