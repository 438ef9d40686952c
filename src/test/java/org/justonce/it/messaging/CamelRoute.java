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

/** The Camel route of the manual, compiled as it is printed, on a connection that loses a reply. */
final class CamelRoute implements AutoCloseable {
  private static final Pattern BLOCK = Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL);

  private final CamelContext camel = new DefaultCamelContext();
  private final AtomicReference<Destination> astray = new AtomicReference<>();
  private final Runnable afterLoss;

  /**
   * Starts it.
   *
   * @param options of the JMS component, which choose the convention
   * @param lost where the reply to the first request goes instead
   * @param afterLoss runs when that request has been sent
   */
  CamelRoute(
      Path folder,
      ConnectionFactory broker,
      Consumer<JmsConfiguration> options,
      Destination lost,
      Runnable afterLoss)
      throws Exception {
    this.afterLoss = afterLoss;
    astray.set(lost);
    JmsComponent jms =
        JmsComponent.jmsComponentAutoAcknowledge(losing(ConnectionFactory.class, broker));
    jms.getConfiguration().setRequestTimeoutCheckerInterval(100);
    jms.getConfiguration().setReceiveTimeout(100);
    options.accept(jms.getConfiguration());
    camel.addComponent("jms", jms);
    camel.getPropertiesComponent().addInitialProperty("timeout", "1500");
    camel.getPropertiesComponent().addInitialProperty("resends", "40");
    camel.addRoutes(compiled(folder));
    camel.start();
  }

  private static RouteBuilder compiled(Path folder)
      throws IOException, ReflectiveOperationException {
    String route =
        BLOCK
            .matcher(Files.readString(Path.of("src/docs/messaging.md")))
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

  private <T> T losing(Class<T> type, Object real) {
    InvocationHandler calls =
        (proxy, method, args) -> {
          Destination lost = method.getName().equals("send") ? astray.getAndSet(null) : null;
          if (lost != null) {
            ((Message) args[0]).setJMSReplyTo(lost);
          }
          try {
            Object result = method.invoke(real, args);
            if (lost != null) {
              afterLoss.run();
            }
            Class<?> returned = method.getReturnType();
            return List.of(Connection.class, Session.class, MessageProducer.class)
                    .contains(returned)
                ? losing(returned, result)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  /** The exchange when the route has ended. */
  Exchange order(String json) throws IOException {
    try (ProducerTemplate template = camel.createProducerTemplate()) {
      return template.request("direct:order", exchange -> exchange.getMessage().setBody(json));
    }
  }

  @Override
  public void close() {
    camel.stop();
  }
}
