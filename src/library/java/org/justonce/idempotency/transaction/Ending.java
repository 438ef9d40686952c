package org.justonce.idempotency.transaction;

/** How the transaction of a {@link KeyedRequest} ends. */
enum Ending {

  /** The usual case: the effect and the stored response commit together. */
  COMMIT_WITH_RESPONSE,

  /** A rejection, such as 422, whose exception has caused a rollback. It is stored by itself. */
  STORE_AFTER_ROLLBACK,

  /**
   * A rejection such as 403 or 429, of an operation that has written nothing. A retry may run
   * again. The transaction still commits, because the host's observers of a commit would run
   * without a key too.
   */
  COMMIT_AND_FREE_KEY,

  /** A 5xx, or another response that is not stored. Nothing is saved, and a retry runs again. */
  ROLL_BACK;

  boolean storesResponse() {
    return this == COMMIT_WITH_RESPONSE || this == STORE_AFTER_ROLLBACK;
  }
}
