package org.justonce.gateway;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.Socket;

/**
 * Aborts the connection of a response that cannot be completed, through server internals. The
 * Servlet API cannot abort, and after an exception the servers end the response normally, so the
 * caller would take a truncated body for a complete one.
 */
final class ConnectionAborter {

  private static final int HTTP_2_INTERNAL_ERROR = 2;

  private ConnectionAborter() {}

  /** Aborts the request's connection or HTTP/2 stream. Throws if the server is not supported. */
  static void abort(ServletRequest request) throws IOException {
    if (request instanceof ServletRequestWrapper wrapper) {
      abort(wrapper.getRequest());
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
        abortOnLiberty(
            invokeChain(request, "getIRequest", "getHttpInboundConnection", "getHttpInboundLink2"));
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw new IOException(
          "The response of a service broke off, and this server cannot tell its caller", e);
    }
  }

  private static void abortOnUndertow(Object connection) throws ReflectiveOperationException {
    if (!hasClassName(connection, "Http2ServerConnection")) {
      invokeChain(connection, "close");
      return;
    }
    // Undertow's close() fails for the request that upgraded the connection to HTTP/2.
    Field response = connection.getClass().getDeclaredField("responseChannel");
    response.setAccessible(true);
    Object stream = response.get(connection);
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
    Object tlsOrTcp = invokeChain(link, "getDeviceLink");
    Object tcp =
        hasClassName(tlsOrTcp, "TCPConnLink") ? tlsOrTcp : invokeChain(tlsOrTcp, "getDeviceLink");
    ((Socket) invokeChain(tcp, "getSocketIOChannel", "getSocket")).shutdownOutput();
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
