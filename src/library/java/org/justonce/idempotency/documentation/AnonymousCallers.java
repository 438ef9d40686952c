package org.justonce.idempotency.documentation;

import org.justonce.container.NodeSingleton;

/**
 * Says whether a caller without a tenant or principal can reach an idempotent operation. Only such
 * a caller can get {@code idempotency-key-taken}, so an application that has none supplies an
 * alternative, and its OpenAPI document leaves that problem out.
 */
@NodeSingleton
public class AnonymousCallers {

  public boolean arePossible() {
    return true;
  }
}
