package org.justonce.broker;

import java.time.Instant;

/**
 * A split brain: both brokers of a primary/backup pair are active.
 *
 * @param olderBroker the address of the broker that has been active for longer, and should keep
 *     running
 * @param newerBroker the address of the other broker
 */
public record BrokerSplit(String olderBroker, String newerBroker, Instant since) {

  /** The instruction for the operator. */
  public String advice() {
    return "Stop %s, which became active after %s. Events are then sent again."
        .formatted(newerBroker, olderBroker);
  }
}
