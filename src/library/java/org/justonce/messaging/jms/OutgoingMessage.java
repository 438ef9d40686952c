package org.justonce.messaging.jms;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;

/**
 * A persistent message that is to be sent.
 *
 * @param duplicateId the id for the broker's duplicate detection, the same in every attempt
 * @param body of a text message; may be null
 * @param bytes the body of a bytes message, in place of the text; null for a text message
 */
public record OutgoingMessage(
    Address destination,
    String duplicateId,
    Headers headers,
    Map<String, ?> properties,
    String body,
    ByteBuffer bytes) {

  /**
   * The JMS headers that a sender chooses. Each object but the time to live may be null.
   *
   * @param correlationBytes a correlation id of bytes, in place of the string
   * @param timeToLive zero for a message that never expires
   */
  public record Headers(
      String correlationId,
      ByteBuffer correlationBytes,
      Address replyTo,
      String type,
      int priority,
      Duration timeToLive) {

    /** As in JMS. */
    public static final int DEFAULT_PRIORITY = 4;

    public static final Headers NONE = correlatedBy(null, null);

    public static Headers correlatedBy(String id, ByteBuffer bytes) {
      return new Headers(id, bytes, null, null, DEFAULT_PRIORITY, Duration.ZERO);
    }
  }

  /** A text message without headers. */
  public OutgoingMessage(
      Address destination, String duplicateId, Map<String, ?> properties, String body) {
    this(destination, duplicateId, Headers.NONE, properties, body, null);
  }
}
