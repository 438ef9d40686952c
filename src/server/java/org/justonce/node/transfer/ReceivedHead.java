package org.justonce.node.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.justonce.node.transfer.ServerInternals.fieldOf;
import static org.justonce.node.transfer.ServerInternals.invokeChain;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Reads the head of an HTTP/1 request from Open Liberty's buffers. That server drops a malformed
 * {@code Content-Length} while it parses, so no API shows that there was one. {@link
 * TransportCheck} names all that it uses.
 */
final class ReceivedHead {

  private static final String END = "\r\n\r\n";

  private ReceivedHead() {}

  /**
   * Returns the request line and the headers; empty on another server. If the caller pipelines, the
   * end of the previous request's body may come first.
   *
   * @throws ReflectiveOperationException if this Open Liberty has other internals
   */
  static Optional<String> of(ServletRequest request) throws ReflectiveOperationException {
    if (!TransportCheck.IS_LIBERTY) {
      return Optional.empty();
    }
    if (request instanceof ServletRequestWrapper wrapper) {
      return of(wrapper.getRequest());
    }
    Object message =
        fieldOf(
            invokeChain(request, "getIRequest", "getHttpInboundConnection", "getRequest"),
            "message");
    Object[] buffers = (Object[]) parserField(message.getClass(), "parseBuffers").get(message);
    int last = parserField(message.getClass(), "parseIndex").getInt(message);
    int end = parserField(message.getClass(), "eohPosition").getInt(message);
    StringBuilder received = new StringBuilder();
    for (int i = 0; i <= last; i++) {
      ByteBuffer buffer = (ByteBuffer) invokeChain(buffers[i], "getWrappedByteBufferNonSafe");
      byte[] bytes = new byte[i == last ? end : buffer.limit()];
      buffer.get(0, bytes);
      received.append(new String(bytes, ISO_8859_1));
    }
    int endOfPrevious = received.lastIndexOf(END, received.length() - END.length() - 1);
    return Optional.of(received.substring(Math.max(0, endOfPrevious)));
  }

  /** The parser is the topmost superclass of a message. */
  static Field parserField(Class<?> type, String name) throws ReflectiveOperationException {
    Class<?> parser = type;
    while (parser.getSuperclass() != null && parser.getSuperclass() != Object.class) {
      parser = parser.getSuperclass();
    }
    return ServerInternals.declaredField(parser, name);
  }
}
