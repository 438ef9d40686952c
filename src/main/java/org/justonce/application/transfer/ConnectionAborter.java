package org.justonce.application.transfer;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.Socket;

/**
 * Aborts connections through server internals, since the Servlet API cannot. After an exception the
 * servers end a response normally, so the caller would take a truncated body for a complete one.
 */
public final class ConnectionAborter {

  private static final int HTTP_2_INTERNAL_ERROR = 2;

  private ConnectionAborter() {}

  /** Aborts the request's connection or HTTP/2 stream. Throws if the server is not supported. */
  public static void abort(ServletRequest request) throws IOException {
    abort(request, ConnectionAborter::abortOnLiberty);
  }

  /**
   * Ends a read or write in which another thread is blocked. On Open Liberty the caller can still
   * get a response after a read. After a write it loses the whole connection, because the reset of
   * an HTTP/2 stream would have to be written too.
   */
  static void interrupt(ServletRequest request, Transfer.Direction direction) throws IOException {
    abort(
        request,
        link -> {
          boolean isHttp2 = hasClassName(link, "H2HttpInboundLinkWrap");
          Socket socket = socketOf(isHttp2 ? fieldOf(link, "muxLink") : link);
          if (direction == Transfer.Direction.SEND) {
            // Discards the unsent bytes when the server closes the socket.
            socket.setSoLinger(true, 0);
            socket.shutdownOutput();
          }
          if (direction == Transfer.Direction.SEND || !isHttp2) {
            socket.shutdownInput();
          }
        });
  }

  /** What to do with Open Liberty's object for a connection or an HTTP/2 stream. */
  private interface LinkAction {
    void apply(Object link) throws ReflectiveOperationException, IOException;
  }

  private static void abort(ServletRequest request, LinkAction onLiberty) throws IOException {
    if (request instanceof ServletRequestWrapper wrapper) {
      abort(wrapper.getRequest(), onLiberty);
      return;
    }
    String server = request.getClass().getName();
    try {
      if (server.startsWith("io.undertow.")) {
        abortOnUndertow(invokeChain(request, "getExchange", "getConnection"));
      } else if (server.startsWith("org.apache.catalina.")) {
        invokeChain(
            request,
            "getUnwrappedCoyoteRequest",
            "getCoyoteRequest",
            "getContext",
            "getConnection",
            "closeSilently");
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

  private static Object fieldOf(Object object, String name) throws ReflectiveOperationException {
    Field field = object.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(object);
  }

  private static boolean hasClassName(Object object, String type) {
    return object.getClass().getSimpleName().equals(type);
  }

  private static Object invokeChain(Object target, String... methods)
      throws ReflectiveOperationException {
    Object result = target;
    for (String name : methods) {
      Method method = result.getClass().getMethod(name);
      method.setAccessible(true);
      result = method.invoke(result);
    }
    return result;
  }
}
