package org.justonce.broker;

import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.Set;
import org.apache.activemq.artemis.api.core.ActiveMQBuffer;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ActiveMQExceptionType;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.core.message.LargeBodyReader;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerMessagePlugin;
import org.apache.activemq.artemis.core.transaction.Transaction;
import org.apache.activemq.artemis.utils.collections.TypedProperties;

/**
 * Refuses messages that Artemis' own client cannot read, when they are sent. No listener would ever
 * see them: they would die without a reason, or, if compressed, break the connection of each
 * consumer again and again without ever dying. The client reads a body as a whole, so one that is
 * larger than what a callback may bring, in characters, is refused too: it could take all memory of
 * each server that gets it, and of each that looks at the dead letters.
 */
final class ReadableMessages implements ActiveMQServerMessagePlugin, Serializable {

  private static final long serialVersionUID = 1L;

  private static final Set<Byte> TYPES =
      Set.of(
          Message.DEFAULT_TYPE,
          Message.OBJECT_TYPE,
          Message.TEXT_TYPE,
          Message.BYTES_TYPE,
          Message.MAP_TYPE,
          Message.STREAM_TYPE);

  /** A byte that tells whether there is a text, and its length. */
  private static final int HEAD_OF_A_TEXT = 5;

  private static final int LARGEST_BODY = HEAD_OF_A_TEXT + (1 << 20) * Character.BYTES;

  @Override
  public void beforeSend(
      ServerSession session,
      Transaction transaction,
      Message message,
      boolean direct,
      boolean noAutoCreateQueue)
      throws ActiveMQException {
    if (!(message instanceof ICoreMessage core)) {
      return;
    }
    try {
      if (core.containsProperty(Message.HDR_LARGE_COMPRESSED)) {
        throw refused("It is compressed; send it uncompressed.");
      }
      if (core.isLargeMessage() && largeSize(core) > LARGEST_BODY) {
        throw refused("Its body is larger than " + LARGEST_BODY + " bytes.");
      }
      if (!TYPES.contains(core.getType())) {
        throw refused("Its message type is unknown.");
      }
      if (core.getType() == Message.TEXT_TYPE && !hasReadableText(core)) {
        throw refused("Its text cannot be read.");
      }
      if (core.getType() == Message.MAP_TYPE) {
        requireReadableMap(core);
      }
    } catch (RuntimeException e) {
      throw refused("Its body cannot be read.");
    }
  }

  private static boolean hasReadableText(ICoreMessage message) throws ActiveMQException {
    long size = message.isLargeMessage() ? largeSize(message) : bodySize(message);
    ByteBuffer head = ByteBuffer.allocate(HEAD_OF_A_TEXT);
    if (size < 1) {
      return false;
    }
    if (message.isLargeMessage()) {
      readLarge(message, head);
    } else {
      ActiveMQBuffer body = message.getReadOnlyBodyBuffer();
      byte[] bytes = new byte[(int) Math.min(HEAD_OF_A_TEXT, size)];
      body.readBytes(bytes);
      head.put(bytes).flip();
    }
    if (head.get() == 0) {
      return true;
    }
    if (head.remaining() < Integer.BYTES) {
      return false;
    }
    int length = head.getInt();
    return length >= 0 && length % Character.BYTES == 0 && length <= size - HEAD_OF_A_TEXT;
  }

  private static long bodySize(ICoreMessage message) {
    return message.getReadOnlyBodyBuffer().readableBytes();
  }

  private static long largeSize(ICoreMessage message) throws ActiveMQException {
    try (LargeBodyReader reader = message.getLargeBodyReader()) {
      reader.open();
      return reader.getSize();
    }
  }

  private static void readLarge(ICoreMessage message, ByteBuffer head) throws ActiveMQException {
    try (LargeBodyReader reader = message.getLargeBodyReader()) {
      reader.open();
      int read = reader.readInto(head);
      head.position(0).limit(read);
    }
  }

  private static void requireReadableMap(ICoreMessage message) throws ActiveMQException {
    if (message.isLargeMessage()) {
      throw refused("Map messages must not be sent as large messages.");
    }
    new TypedProperties().decode(message.getReadOnlyBodyBuffer().byteBuf());
  }

  private static ActiveMQException refused(String why) {
    return new ActiveMQException(
        ActiveMQExceptionType.UNSUPPORTED_PACKET, "The broker refuses this message. " + why);
  }
}
