package org.justonce.reply;

import static org.justonce.text.SharedJson.JSON;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.json.JsonObject;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.incoming.MessageOrigin;
import org.justonce.node.json.StoredJson;
import org.justonce.text.NullableText;

/**
 * The id by which a requester matches a reply to its request. A reply repeats the request's
 * correlation id, or else carries its message id [1].
 *
 * <p>Sources: [1] Hohpe, Woolf: Enterprise Integration Patterns, "Correlation Identifier".
 *
 * @param id for {@code JMSCorrelationID}; null for none
 * @param isBytes whether the id is the hexadecimal form of bytes
 * @param messageId the request's message id, which the reply repeats; null for none
 */
record Correlation(String id, boolean isBytes, String messageId) {
  /** The property in which a request names the id that its sender waits for. */
  private static final String CORRELATE_BY = "correlateBy";

  private static final String JMS_MESSAGE_ID = "JMSMessageID";

  private static final String INVALID_MODE =
      "The property correlateBy must be JMSMessageID or messageId.";

  /** IBM MQ returns this many zero bytes for a message without a correlation id. */
  private static final int MQ_ID_BYTES = 24;

  /** Correlates by this id alone, which may be null. */
  static Correlation by(String id) {
    return new Correlation(id, false, null);
  }

  /**
   * Chooses the id that the request's {@code correlateBy} names, else its correlation id, else the
   * default one. A request that lacks the chosen message id is correlated by its other one.
   *
   * @param defaultMode {@code JMSMessageID} or {@code messageId}
   */
  static Correlation of(Message request, String defaultMode) throws JMSException {
    String messageId = MessageOrigin.of(request).id();
    String mode = request.getStringProperty(CORRELATE_BY);
    if (!isMode(mode)) {
      String correlationId = request.getJMSCorrelationID();
      if (correlationId != null && !correlationId.isEmpty()) {
        return new Correlation(correlationId, false, messageId);
      }
      byte[] bytes = correlationBytes(request);
      if (bytes != null && bytes.length > 0 && !Arrays.equals(bytes, new byte[MQ_ID_BYTES])) {
        return new Correlation(HexFormat.of().formatHex(bytes), true, messageId);
      }
      mode = defaultMode;
    }
    String nativeId = MessageOrigin.nativeId(request);
    return JMS_MESSAGE_ID.equalsIgnoreCase(mode) && nativeId != null && !nativeId.isEmpty()
        ? new Correlation(nativeId, false, messageId)
        : new Correlation(MessageOrigin.of(request).correlationId(), false, messageId);
  }

  /** Returns why the request's {@code correlateBy} is invalid; empty if it is valid or absent. */
  static Optional<String> faultOf(Message request) {
    try {
      String mode = request.getStringProperty(CORRELATE_BY);
      return mode == null || isMode(mode) ? Optional.empty() : Optional.of(INVALID_MODE);
    } catch (JMSException _) {
      return Optional.of(INVALID_MODE);
    }
  }

  private static boolean isMode(String value) {
    return JMS_MESSAGE_ID.equalsIgnoreCase(value)
        || IdempotentReceiver.MESSAGE_ID.equalsIgnoreCase(value);
  }

  private static byte[] correlationBytes(Message request) throws JMSException {
    try {
      return request.getJMSCorrelationIDAsBytes();
    } catch (UnsupportedOperationException optionalInJms) {
      return null;
    }
  }

  /**
   * Reads the stored form. Releases 1.1.0 to 1.3.0 stored both message ids of a request that chose
   * neither. If {@code id} is the {@code messageId} property there, the JMSMessageID is in {@code
   * secondId} or {@code otherId}, and the reply gets it, as one to a new request does.
   */
  static Correlation ofJson(String text) {
    JsonObject json = StoredJson.parseObject(text);
    String id = json.getString("id", null);
    String messageId = json.getString("messageId", null);
    if (Objects.equals(id, messageId)) {
      id = json.getString("secondId", json.getString("otherId", id));
    }
    return new Correlation(id, json.getBoolean("bytes"), messageId);
  }

  /** Returns the stored form. JSON escapes the characters that a database rejects. */
  String json() {
    return JSON.createObjectBuilder()
        .add("id", NullableText.of(id))
        .add("bytes", isBytes)
        .add("messageId", NullableText.of(messageId))
        .build()
        .toString();
  }
}
