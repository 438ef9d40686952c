package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.component.jms.JmsConfiguration;
import org.apache.camel.impl.DefaultCamelContext;

/** Runs the Camel route from the manual, on a JMS connection that loses the first reply. */
final class CamelRoute implements AutoCloseable {
  private static final Pattern JAVA_CODE_BLOCK =
      Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL);

  private final CamelContext camel = new DefaultCamelContext();
  private final AtomicReference<Destination> pendingDiversion = new AtomicReference<>();
  private final Runnable afterFirstRequest;

  /**
   * Starts the route.
   *
   * @param options configures the JMS component's reply queue and correlation
   * @param diversion the destination to which the first reply is diverted
   * @param afterFirstRequest runs after the first request has been sent
   */
  CamelRoute(
      Path folder,
      ConnectionFactory broker,
      Consumer<JmsConfiguration> options,
      Destination diversion,
      Runnable afterFirstRequest)
      throws Exception {
    this.afterFirstRequest = afterFirstRequest;
    pendingDiversion.set(diversion);
    JmsComponent jms =
        JmsComponent.jmsComponentAutoAcknowledge(divertingProxy(ConnectionFactory.class, broker));
    jms.getConfiguration().setRequestTimeoutCheckerInterval(100);
    jms.getConfiguration().setReceiveTimeout(100);
    options.accept(jms.getConfiguration());
    camel.addComponent("jms", jms);
    camel.getPropertiesComponent().addInitialProperty("timeout", "1500");
    camel.getPropertiesComponent().addInitialProperty("resends", "40");
    camel.addRoutes(compileRoute(folder));
    camel.start();
  }

  private static RouteBuilder compileRoute(Path folder)
      throws IOException, ReflectiveOperationException {
    String route =
        JAVA_CODE_BLOCK
            .matcher(Files.readString(Path.of("src/docs/shop/jms.md")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    Path source =
        Files.writeString(
            folder.resolve("Route.java"),
            """
            import org.apache.camel.*;
            public class Route extends org.apache.camel.builder.RouteBuilder { public void configure() { %s } }
            """
                .formatted(route));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", source.toString()))
        .isZero();
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, CamelRoute.class.getClassLoader())
        .loadClass("Route")
        .asSubclass(RouteBuilder.class)
        .getConstructor()
        .newInstance();
  }

  private <T> T divertingProxy(Class<T> type, Object delegate) {
    InvocationHandler handler =
        (proxy, method, args) -> {
          Destination diversion =
              method.getName().equals("send") ? pendingDiversion.getAndSet(null) : null;
          if (diversion != null) {
            ((Message) args[0]).setJMSReplyTo(diversion);
          }
          try {
            Object result = method.invoke(delegate, args);
            if (diversion != null) {
              afterFirstRequest.run();
            }
            Class<?> returnType = method.getReturnType();
            return List.of(Connection.class, Session.class, MessageProducer.class)
                    .contains(returnType)
                ? divertingProxy(returnType, result)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  Exchange sendOrder(String json) throws IOException {
    try (ProducerTemplate template = camel.createProducerTemplate()) {
      return template.request("direct:order", exchange -> exchange.getMessage().setBody(json));
    }
  }

  @Override
  public void close() {
    camel.stop();
  }
}
