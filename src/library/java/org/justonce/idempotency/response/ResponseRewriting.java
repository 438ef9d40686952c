package org.justonce.idempotency.response;

import org.justonce.container.NodeSingleton;

/**
 * Says whether the application's response filters or writer interceptors may change a response's
 * status, stored headers or body. Their changes to a replay must then be undone, because the stored
 * response has passed them before. An application that has no such filters supplies an alternative.
 */
@NodeSingleton
public class ResponseRewriting {

  public boolean isPossible() {
    return true;
  }
}
