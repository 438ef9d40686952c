package org.justonce.dialect;

/** What a failed use of the database means. */
public enum StoreFailure {
  /** A lock timeout, a deadlock or a serialization failure: nothing done, worth a retry. */
  BUSY,
  /**
   * The database cannot be reached, is stopping, takes no writes, gives no connection, or has ended
   * the work at a time limit.
   */
  UNAVAILABLE,
  /** Anything else: a defect. */
  OTHER
}
