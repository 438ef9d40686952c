package org.justonce.node.transfer;

import static org.justonce.node.transfer.ServerInternals.fieldOf;
import static org.justonce.node.transfer.ServerInternals.invokeChain;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.servlet.ServletContext;
import java.util.ArrayList;
import java.util.List;
import org.justonce.platform.Log;

/**
 * Warns at the start if {@link ConnectionAborter} or {@link ReceivedHead} cannot work on this Open
 * Liberty, because an endpoint uses the Netty transport, or because the server's internals have
 * changed.
 */
@ApplicationScoped
class TransportCheck {

  static final boolean IS_LIBERTY = System.getProperty("wlp.install.dir") != null;

  private static final String WEB = "com.ibm.ws.webcontainer";
  private static final String HTTP = "com.ibm.ws.transport.http";
  private static final String TCP = "com.ibm.ws.channelfw";
  private static final String HTTP_2_STREAM = "http.channel.h2internal.H2HttpInboundLinkWrap";
  private static final String CONSEQUENCE =
      "Streamed responses may hang, slow callers may not be disconnected, and connections may not be reused.";
  private static final Log LOG = Log.of(TransportCheck.class);

  /** Loads one of the server's classes from an OSGi bundle. */
  interface ServerClasses {
    Class<?> load(String bundle, String className) throws ReflectiveOperationException;
  }

  void check(@Observes @Initialized(ApplicationScoped.class) ServletContext context) {
    if (IS_LIBERTY) {
      warnings((bundle, className) -> load(context, bundle, className)).forEach(LOG::warn);
    }
  }

  static List<String> warnings(ServerClasses server) {
    List<String> warnings = new ArrayList<>();
    try {
      Class<?> list = server.load(HTTP, "com.ibm.ws.http.internal.HttpEndpointList");
      for (Object endpoint : (Iterable<?>) list.getMethod("getInstance").invoke(null)) {
        if ((Boolean) fieldOf(endpoint, "useNetty")) {
          warnings.add(
              "The httpEndpoint %s uses Open Liberty's Netty transport. %s Set useNettyTransport=\"false\" on it."
                  .formatted(invokeChain(endpoint, "getName"), CONSEQUENCE));
        }
      }
      ServerClasses internals =
          (bundle, className) -> server.load(bundle, "com.ibm.ws." + className);
      requireWhatTheAborterUses(internals);
      requireWhatReceivedHeadUses(internals);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      warnings.add(
          "Justonce does not know the HTTP transport of this Open Liberty (%s). %s Use the version that src/docs/run/install.md names."
              .formatted(e, CONSEQUENCE));
    }
    return warnings;
  }

  private static void requireWhatTheAborterUses(ServerClasses server)
      throws ReflectiveOperationException {
    server.load(WEB, "webcontainer.srt.SRTServletRequest").getMethod("getIRequest");
    server
        .load(WEB, "webcontainer.osgi.request.IRequestImpl")
        .getMethod("getHttpInboundConnection");
    server
        .load(HTTP, "http.dispatcher.internal.channel.HttpDispatcherLink")
        .getMethod("getHttpInboundLink2")
        .getReturnType()
        .getMethod("getDeviceLink");
    Class<?> stream = server.load(HTTP, HTTP_2_STREAM);
    stream.getDeclaredField("muxLink").setAccessible(true);
    stream.getMethod(
        "close", stream.getMethod("getVirtualConnection").getReturnType(), Exception.class);
    server
        .load(TCP, "tcpchannel.internal.TCPConnLink")
        .getMethod("getSocketIOChannel")
        .getReturnType()
        .getMethod("getSocket");
  }

  private static void requireWhatReceivedHeadUses(ServerClasses server)
      throws ReflectiveOperationException {
    var _ =
        server
            .load(HTTP, "http.dispatcher.internal.channel.HttpRequestImpl")
            .getDeclaredField("message");
    Class<?> message = server.load(HTTP, "http.channel.internal.HttpRequestMessageImpl");
    ReceivedHead.parserField(message, "parseIndex");
    ReceivedHead.parserField(message, "eohPosition");
    ReceivedHead.parserField(message, "parseBuffers")
        .getType()
        .getComponentType()
        .getMethod("getWrappedByteBufferNonSafe");
  }

  /** The application's class loader hides the server's classes, and OSGi too. */
  private static Class<?> load(ServletContext context, String bundleName, String className)
      throws ReflectiveOperationException {
    Object loader = context.getClass().getClassLoader();
    for (Object bundle :
        (Object[]) invokeChain(loader, "getBundle", "getBundleContext", "getBundles")) {
      if (List.of(bundleName, bundleName + ".jakarta")
          .contains(String.valueOf(invokeChain(bundle, "getSymbolicName")))) {
        return (Class<?>)
            bundle.getClass().getMethod("loadClass", String.class).invoke(bundle, className);
      }
    }
    throw new ClassNotFoundException(className);
  }
}
