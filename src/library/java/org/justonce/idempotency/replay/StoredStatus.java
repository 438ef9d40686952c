package org.justonce.idempotency.replay;

import java.util.Set;

/** Says by its status whether a response is the result of its request, and so is replayed. */
public final class StoredStatus {

  /** These are below 500, but are about the caller's access or the moment, not the request. */
  public static final Set<Integer> NOT_STORED = Set.of(401, 403, 408, 425, 429);

  private StoredStatus() {}

  public static boolean isStored(int status) {
    return status < 500 && !NOT_STORED.contains(status);
  }
}
