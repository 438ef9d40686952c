package org.justonce.messaging;

/** What has become of the wish to send a dead letter again. */
public enum Redrive {
  /** It was sent to the queue or topic where it died. */
  REDRIVEN,

  /**
   * It is no longer among the dead letters: it was sent again before, perhaps by a rival at this
   * moment, or was taken away at the broker. Nothing was sent.
   */
  NOT_DEAD,

  /** Nothing is known of it. Nothing was sent. */
  UNKNOWN;

  /**
   * What has become of the wish to send all of them again.
   *
   * @param redriven how many were sent
   * @param more whether there were others behind them
   */
  public record OfMany(int redriven, boolean more) {}
}
