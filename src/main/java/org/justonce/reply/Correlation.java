package org.justonce.reply;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.json.JsonObject;
import java.util.Arrays;
import java.util.HexFormat;
import org.justonce.application.json.NullableText;
import org.justonce.application.json.StoredJson;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.MessageOrigin;

/**
 * The ids by which a requester matches a reply to its request.
 *
 * <p>There are two conventions [1]: the reply repeats the request's correlation id, or carries its
 * message id. A request with the property {@code messageId} has two message ids, and nothing in it
 * shows which one its sender waits for. Unless the request or a setting chooses one, the request
 * gets one reply, which {@link UnreadReplies} resends under the other id if it stays unread. That
 * reply has the JMSMessageID if the request expires, as Apache Camel's do. Only a permanent reply
 * queue gets two replies, for a request that does not expire: senders written for earlier releases
 * consume all replies there, and compare either id.
 *
 * <p>Sources: [1] Hohpe, Woolf: Enterprise Integration Patterns, "Correlation Identifier".
 *
 * @param id for {@code JMSCorrelationID}; null for none
 * @param isBytes whether the id is the hexadecimal form of bytes
 * @param secondReplyId the correlation id of a second reply; null for none
 * @param fallbackId the id under which the single reply is resent if it stays unread; null for none
 * @param messageId the request's {@code messageId} property; null for none
 */
record Correlation(
    String id, boolean isBytes, String secondReplyId, String fallbackId, String messageId) {
  /** The property in which a request names the id that its sender waits for. */
  private static final String CORRELATE_BY = "correlateBy";

  private static final String JMS_MESSAGE_ID = "JMSMessageID";

  /** IBM MQ returns this many zero bytes for a message without a correlation id. */
  private static final int MQ_ID_BYTES = 24;

  /** Correlates by this id alone, which may be null. */
  static Correlation by(String id) {
    return new Correlation(id, false, null, null, null);
  }

  /**
   * Chooses the correlation ids for the reply to a request.
   *
   * @param defaultMode {@code messageId}, {@code JMSMessageID}, {@code both} or {@code auto}, for a
   *     request that does not choose
   * @param isTemporary whether the reply queue is temporary
   */
  static Correlation of(Message request, String defaultMode, boolean isTemporary)
      throws JMSException {
    String messageId = request.getStringProperty(IdempotentReceiver.MESSAGE_ID);
    String mode = request.getStringProperty(CORRELATE_BY);
    if (!JMS_MESSAGE_ID.equalsIgnoreCase(mode)
        && !IdempotentReceiver.MESSAGE_ID.equalsIgnoreCase(mode)) {
      String correlationId = request.getJMSCorrelationID();
      if (correlationId != null && !correlationId.isEmpty()) {
        return new Correlation(correlationId, false, null, null, messageId);
      }
      byte[] bytes = correlationBytes(request);
      if (bytes != null && bytes.length > 0 && !Arrays.equals(bytes, new byte[MQ_ID_BYTES])) {
        return new Correlation(HexFormat.of().formatHex(bytes), true, null, null, messageId);
      }
      mode = defaultMode;
    }
    String id = MessageOrigin.of(request).correlationId();
    String nativeId = MessageOrigin.nativeId(request);
    if (nativeId == null
        || nativeId.isEmpty()
        || nativeId.equals(id)
        || IdempotentReceiver.MESSAGE_ID.equalsIgnoreCase(mode)) {
      return new Correlation(id, false, null, null, messageId);
    }
    if (JMS_MESSAGE_ID.equalsIgnoreCase(mode)) {
      return new Correlation(nativeId, false, null, null, messageId);
    }
    boolean isBoth = "both".equalsIgnoreCase(mode);
    if (request.getJMSExpiration() != 0) {
      return new Correlation(nativeId, false, null, isBoth ? null : id, messageId);
    }
    return isTemporary && !isBoth
        ? new Correlation(id, false, null, nativeId, messageId)
        : new Correlation(id, false, nativeId, null, messageId);
  }

  private static byte[] correlationBytes(Message request) throws JMSException {
    try {
      return request.getJMSCorrelationIDAsBytes();
    } catch (UnsupportedOperationException optionalInJms) {
      return null;
    }
  }

  static Correlation ofJson(String text) {
    JsonObject json = StoredJson.parseObject(text);
    return new Correlation(
        json.getString("id", null),
        json.getBoolean("bytes"),
        json.getString("secondId", null),
        json.getString("otherId", null),
        json.getString("messageId", null));
  }

  /** Returns the stored form. JSON escapes the characters that a database rejects. */
  String json() {
    return JSON.createObjectBuilder()
        .add("id", NullableText.of(id))
        .add("bytes", isBytes)
        .add("secondId", NullableText.of(secondReplyId))
        .add("otherId", NullableText.of(fallbackId))
        .add("messageId", NullableText.of(messageId))
        .build()
        .toString();
  }

  /** The id for the column {@code correlation_id}, read by release 1.0.0; null if unstorable. */
  String legacyColumnValue() {
    return id == null || isBytes || id.length() > Delivery.MAX_ID_LENGTH || id.indexOf(0) >= 0
        ? null
        : id;
  }
}
