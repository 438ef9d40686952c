package org.justonce.gateway;

/**
 * A fault that a health check found in the gateway's idempotency store.
 *
 * @param cause a description for the log
 * @param isFailure true if the store rejects new keys; false if it accepts keys but could lose them
 *     in a crash
 */
record StoreFault(String cause, boolean isFailure) {

  static StoreFault failure(String cause) {
    return new StoreFault(cause, true);
  }
}
