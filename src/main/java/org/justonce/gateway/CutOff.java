package org.justonce.gateway;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.Socket;

/**
 * Breaks the connection of a response that cannot be completed. The Servlet API has no way to, and
 * after an exception the servers end the response as if it were whole: the caller would keep half a
 * file.
 */
final class CutOff {

  private static final int HTTP_2_INTERNAL_ERROR = 2;

  private CutOff() {}

  /** Throws on an unknown server, which is all that can be done there. */
  static void connectionOf(ServletRequest request) throws IOException {
    if (request instanceof ServletRequestWrapper wrapper) {
      connectionOf(wrapper.getRequest());
      return;
    }
    String server = request.getClass().getName();
    try {
      if (server.startsWith("io.undertow.")) {
        onUndertow(call(request, "getExchange", "getConnection"));
      } else if (server.startsWith("org.apache.catalina.")) {
        call(
            request,
            "getUnwrappedCoyoteRequest",
            "getCoyoteRequest",
            "getContext",
            "getConnection",
            "closeSilently");
      } else {
        onLiberty(call(request, "getIRequest", "getHttpInboundConnection", "getHttpInboundLink2"));
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw new IOException(
          "The response of a service broke off, and this server cannot tell its caller", e);
    }
  }

  private static void onUndertow(Object connection) throws ReflectiveOperationException {
    if (!isA(connection, "Http2ServerConnection")) {
      call(connection, "close");
      return;
    }
    // its own close fails for the request that has upgraded the connection
    Field response = connection.getClass().getDeclaredField("responseChannel");
    response.setAccessible(true);
    Object stream = response.get(connection);
    Object channel = call(stream, "getChannel");
    channel
        .getClass()
        .getMethod("sendRstStream", int.class, int.class)
        .invoke(channel, call(stream, "getStreamId"), HTTP_2_INTERNAL_ERROR);
  }

  private static void onLiberty(Object link) throws ReflectiveOperationException, IOException {
    if (isA(link, "H2HttpInboundLinkWrap")) {
      Method connection = link.getClass().getMethod("getVirtualConnection");
      link.getClass()
          .getMethod("close", connection.getReturnType(), Exception.class)
          .invoke(link, connection.invoke(link), new IOException("broken off"));
      return;
    }
    Object tlsOrTcp = call(link, "getDeviceLink");
    Object tcp = isA(tlsOrTcp, "TCPConnLink") ? tlsOrTcp : call(tlsOrTcp, "getDeviceLink");
    ((Socket) call(tcp, "getSocketIOChannel", "getSocket")).shutdownOutput();
  }

  private static boolean isA(Object part, String type) {
    return part.getClass().getSimpleName().equals(type);
  }

  private static Object call(Object start, String... methods) throws ReflectiveOperationException {
    Object result = start;
    for (String name : methods) {
      Method method = result.getClass().getMethod(name);
      method.setAccessible(true);
      result = method.invoke(result);
    }
    return result;
  }
}
