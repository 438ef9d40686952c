package org.justonce.broker;

import java.time.Instant;

/**
 * A split brain: both brokers of a primary/backup pair are active.
 *
 * @param older the address of the broker that has been active for longer, and should keep running
 * @param newer the address of the other broker
 */
public record BrokerSplit(String older, String newer, Instant since) {

  /** The instruction for the operator. */
  public String advice() {
    return "Stop %s, which became active after %s. Events are then sent again."
        .formatted(newer, older);
  }
}
