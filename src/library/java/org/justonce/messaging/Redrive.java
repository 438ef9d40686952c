package org.justonce.messaging;

/** The result of a request to send a dead letter again. */
public enum Redrive {
  /** It was sent to the queue or topic where it died. */
  REDRIVEN,

  /**
   * It is no longer among the dead letters: it was sent again before, perhaps by a rival at this
   * moment, or was taken away at the broker. Nothing was sent.
   */
  NOT_DEAD,

  /** It is no dead letter, and neither the inbox nor a failure record has it. Nothing was sent. */
  UNKNOWN;

  /**
   * The result of a request to send all dead letters again, which stops at a limit.
   *
   * @param redriven how many were sent
   * @param more whether others are left, for another request
   */
  public record OfMany(int redriven, boolean more) {}
}
