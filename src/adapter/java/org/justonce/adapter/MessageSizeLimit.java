package org.justonce.adapter;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.apache.activemq.artemis.api.core.ActiveMQBuffer;
import org.apache.activemq.artemis.api.core.ActiveMQBuffers;
import org.apache.activemq.artemis.api.core.Interceptor;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.client.impl.ClientLargeMessageInternal;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionReceiveContinuationMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionReceiveLargeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionReceiveMessage;
import org.apache.activemq.artemis.spi.core.protocol.RemotingConnection;

/**
 * Drops the body of an oversized message as it arrives, because Artemis' client reads a body into
 * memory before a listener, consumer or browser can ask for its size. They get a message without a
 * body, with the property {@value #EXCEEDED_PROPERTY}. The broker's copy stays whole.
 */
final class MessageSizeLimit implements Interceptor {

  /** Twice the longest body that the application accepts. */
  static final int MAX_BYTES = 8 << 20;

  /** The limit that the message exceeds, in bytes. */
  static final String EXCEEDED_PROPERTY = "justonceExceedsBytes";

  /** Longer properties of an oversized message are dropped. Its ids are shorter. */
  private static final int MAX_PROPERTY_LENGTH = 4096;

  /** The large messages that are arriving on each connection, by session and consumer. */
  private final Map<RemotingConnection, Map<List<Long>, Body>> arriving = new WeakHashMap<>();

  @Override
  public boolean intercept(Packet packet, RemotingConnection connection) {
    int skippedBytes = BodySkippingDecoder.skippedBytes(connection);
    if (packet instanceof SessionReceiveMessage whole) {
      addToSize(packet, skippedBytes);
      Body body = limit(whole.getMessage(), packet.getPacketSize());
      if (body.inflater != null) {
        ActiveMQBuffer compressed = whole.getMessage().getReadOnlyBodyBuffer();
        if (!body.accepts(compressed.toByteBuffer())) {
          markOversized(whole.getMessage());
        }
      }
    } else if (packet instanceof SessionReceiveLargeMessage head) {
      bodies(connection)
          .put(
              List.of(packet.getChannelID(), head.getConsumerID()),
              limit(head.getMessage(), packet.getPacketSize() + head.getLargeMessageSize()));
    } else if (packet instanceof SessionReceiveContinuationMessage chunk) {
      List<Long> consumer = List.of(packet.getChannelID(), chunk.getConsumerID());
      Body body = bodies(connection).get(consumer);
      if (!chunk.isContinues()) {
        bodies(connection).remove(consumer);
      }
      if (body != null && !body.accepts(ByteBuffer.wrap(chunk.getBody()))) {
        empty(chunk);
      }
    }
    return true;
  }

  /** Only the connection's own thread uses the result. */
  private synchronized Map<List<Long>, Body> bodies(RemotingConnection connection) {
    return arriving.computeIfAbsent(connection, first -> new HashMap<>());
  }

  /** A compressed message declares the size of its inflated body. */
  private static Body limit(Message message, long sentBytes) {
    boolean isCompressed = message.getBooleanProperty(Message.HDR_LARGE_COMPRESSED);
    boolean isOversized =
        sentBytes > MAX_BYTES
            || (isCompressed
                && message.getObjectProperty(Message.HDR_LARGE_BODY_SIZE) instanceof Long declared
                && declared > MAX_BYTES);
    if (isOversized) {
      markOversized(message);
    }
    return new Body(isOversized, isCompressed && !isOversized ? new Inflater() : null);
  }

  private static void markOversized(Message message) {
    for (SimpleString name : List.copyOf(message.getPropertyNames())) {
      Object value = message.getObjectProperty(name);
      if ((value instanceof SimpleString text && text.length() > MAX_PROPERTY_LENGTH)
          || (value instanceof byte[] bytes && bytes.length > MAX_PROPERTY_LENGTH)) {
        message.removeProperty(name);
      }
    }
    message.removeProperty(Message.HDR_LARGE_COMPRESSED);
    message.putLongProperty(EXCEEDED_PROPERTY, MAX_BYTES);
    message.toCore().setType(Message.DEFAULT_TYPE);
    if (message instanceof ClientLargeMessageInternal large) {
      // The client allocates a buffer of this size.
      large.setLargeMessageSize(0);
    }
  }

  /** The packet keeps its size, which the consumer returns to the broker as credits. */
  private static void empty(SessionReceiveContinuationMessage chunk) {
    ActiveMQBuffer fields = ActiveMQBuffers.fixedBuffer(Integer.BYTES + 1 + Long.BYTES);
    fields.writeInt(0);
    fields.writeBoolean(chunk.isContinues());
    fields.writeLong(chunk.getConsumerID());
    chunk.decodeRest(fields);
  }

  /** Without credits for the skipped bytes, the broker would send the consumer nothing more. */
  private static void addToSize(Packet packet, int skippedBytes) {
    if (skippedBytes > 0) {
      try {
        Field size = PacketImpl.class.getDeclaredField("size");
        size.setAccessible(true);
        size.setInt(packet, size.getInt(packet) + skippedBytes);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("The packets of this Artemis client have changed", e);
      }
    }
  }

  /** Measures a compressed body as well, since its sender may have declared a wrong size. */
  private static final class Body {

    /** Null unless the body is compressed and may be within the limit. */
    private final Inflater inflater;

    private boolean isOversized;

    Body(boolean isOversized, Inflater inflater) {
      this.isOversized = isOversized;
      this.inflater = inflater;
    }

    /** Whether the body is within the limit up to the end of this chunk. */
    boolean accepts(ByteBuffer chunk) {
      if (inflater != null) {
        inflater.setInput(chunk);
        byte[] discarded = new byte[8192];
        try {
          while (!isOversized && inflater.inflate(discarded) > 0) {
            isOversized = inflater.getBytesWritten() > MAX_BYTES;
          }
        } catch (DataFormatException e) {
          // The client fails at the same byte, and reports it.
        }
      }
      return !isOversized;
    }
  }
}
