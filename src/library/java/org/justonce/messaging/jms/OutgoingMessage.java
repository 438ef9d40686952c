package org.justonce.messaging.jms;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;

/**
 * A persistent text message that is to be sent.
 *
 * @param duplicateId the id for the broker's duplicate detection, the same in every attempt
 * @param correlationId null for none
 * @param correlationBytes a correlation id of bytes, in place of the string; null for none
 * @param timeToLive zero for a message that never expires
 */
public record OutgoingMessage(
    String destination,
    boolean isTopic,
    String duplicateId,
    String correlationId,
    Map<String, ?> properties,
    String body,
    ByteBuffer correlationBytes,
    Duration timeToLive) {
  /** Creates a message that never expires and has no binary correlation id. */
  public OutgoingMessage(
      String destination,
      boolean isTopic,
      String duplicateId,
      String correlationId,
      Map<String, ?> properties,
      String body) {
    this(destination, isTopic, duplicateId, correlationId, properties, body, null, Duration.ZERO);
  }
}
