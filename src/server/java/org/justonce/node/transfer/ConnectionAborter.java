package org.justonce.node.transfer;

import static org.justonce.node.transfer.ServerInternals.fieldOf;
import static org.justonce.node.transfer.ServerInternals.invokeChain;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.Socket;
import java.nio.channels.SocketChannel;

/**
 * Aborts connections through server internals, since the Servlet API cannot. After an exception the
 * servers end a response normally, so the caller would take a truncated body for a complete one.
 * {@link TransportCheck} names all that it uses of Open Liberty.
 */
public final class ConnectionAborter {

  private static final int HTTP_2_INTERNAL_ERROR = 2;

  private ConnectionAborter() {}

  /** Aborts the request's connection or HTTP/2 stream. Throws if the server is not supported. */
  public static void abort(ServletRequest request) throws IOException {
    apply(
        request,
        ConnectionAborter::abortOnLiberty,
        ConnectionAborter::abortOnUndertow,
        connection -> invokeChain(connection, "closeSilently"));
  }

  /**
   * Ends a read or write in which another thread is blocked. It shuts the socket down, because
   * closing it would not wake a thread that waits in a selector. After a read the caller may still
   * get a response. After a write it loses the whole connection, because the reset of an HTTP/2
   * stream would have to be written too.
   */
  static void interrupt(ServletRequest request, Transfer.Direction direction) throws IOException {
    boolean isSending = direction == Transfer.Direction.SEND;
    apply(
        request,
        link -> {
          if (!hasClassName(link, "H2HttpInboundLinkWrap")) {
            shutDown(socketOf(link), isSending);
          } else if (isSending) {
            shutDown(socketOf(fieldOf(link, "muxLink")), true);
          }
        },
        connection -> {
          if (hasClassName(connection, "Http2ServerConnection")) {
            abortOnUndertow(connection);
          } else if (isSending) {
            invokeChain(connection, "getOriginalSinkConduit", "truncateWrites");
          } else {
            invokeChain(connection, "getOriginalSourceConduit", "terminateReads");
          }
        },
        connection -> {
          shutDown(((SocketChannel) invokeChain(connection, "getChannel")).socket(), isSending);
          if (isSending) {
            // Grizzly would keep the unsent bytes, and go on with pipelined requests.
            invokeChain(connection, "closeSilently");
          }
        });
  }

  private static void shutDown(Socket socket, boolean includesOutput) throws IOException {
    if (includesOutput) {
      // Discards the unsent bytes when the server closes the socket.
      socket.setSoLinger(true, 0);
      socket.shutdownOutput();
    }
    socket.shutdownInput();
  }

  /** What to do with a server's object for a connection or an HTTP/2 stream. */
  private interface ConnectionAction {
    void apply(Object connection) throws ReflectiveOperationException, IOException;
  }

  private static void apply(
      ServletRequest request,
      ConnectionAction onLiberty,
      ConnectionAction onUndertow,
      ConnectionAction onGrizzly)
      throws IOException {
    if (request instanceof ServletRequestWrapper wrapper) {
      apply(wrapper.getRequest(), onLiberty, onUndertow, onGrizzly);
      return;
    }
    String server = request.getClass().getName();
    try {
      if (server.startsWith("io.undertow.")) {
        onUndertow.apply(invokeChain(request, "getExchange", "getConnection"));
      } else if (server.startsWith("org.apache.catalina.")) {
        onGrizzly.apply(
            invokeChain(
                request,
                "getUnwrappedCoyoteRequest",
                "getCoyoteRequest",
                "getContext",
                "getConnection"));
      } else {
        onLiberty.apply(
            invokeChain(request, "getIRequest", "getHttpInboundConnection", "getHttpInboundLink2"));
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw new IOException("This server cannot abort a connection", e);
    }
  }

  private static void abortOnUndertow(Object connection) throws ReflectiveOperationException {
    if (!hasClassName(connection, "Http2ServerConnection")) {
      invokeChain(connection, "close");
      return;
    }
    // Undertow's close() fails for the request that upgraded the connection to HTTP/2.
    Object stream = fieldOf(connection, "responseChannel");
    Object channel = invokeChain(stream, "getChannel");
    channel
        .getClass()
        .getMethod("sendRstStream", int.class, int.class)
        .invoke(channel, invokeChain(stream, "getStreamId"), HTTP_2_INTERNAL_ERROR);
  }

  private static void abortOnLiberty(Object link) throws ReflectiveOperationException, IOException {
    if (hasClassName(link, "H2HttpInboundLinkWrap")) {
      Method connection = link.getClass().getMethod("getVirtualConnection");
      link.getClass()
          .getMethod("close", connection.getReturnType(), Exception.class)
          .invoke(link, connection.invoke(link), new IOException("broken off"));
      return;
    }
    socketOf(link).shutdownOutput();
  }

  private static Socket socketOf(Object link) throws ReflectiveOperationException {
    Object tlsOrTcp = invokeChain(link, "getDeviceLink");
    Object tcp =
        hasClassName(tlsOrTcp, "TCPConnLink") ? tlsOrTcp : invokeChain(tlsOrTcp, "getDeviceLink");
    return (Socket) invokeChain(tcp, "getSocketIOChannel", "getSocket");
  }

  private static boolean hasClassName(Object object, String type) {
    return object.getClass().getSimpleName().equals(type);
  }
}
