package org.justonce.broker;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.justonce.it.rig.JournalStallPlugin;
import org.justonce.messaging.jms.Destinations;

/** The embedded broker in a process of its own, for servers that cannot embed it. */
public final class EmbeddedBrokerMain {
  /** The line that the process prints once the broker accepts messages. */
  public static final String READY = "BROKER READY";

  private EmbeddedBrokerMain() {}

  /** Runs until stdin closes. The argument is the data folder; settings are system properties. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    ArtemisBroker broker =
        new ArtemisBroker(
            new EmbeddedBroker.Settings(
                arguments[0],
                setting("user", null),
                setting("password", null),
                setting("acceptor", null),
                20_000,
                Integer.parseInt(setting("max-delivery-attempts", "10")),
                Duration.parse(setting("redelivery-delay", "PT1S")),
                Double.parseDouble(setting("redelivery-multiplier", "2")),
                Duration.parse(setting("max-redelivery-delay", "PT30S")),
                new Destinations(name -> Optional.ofNullable(System.getProperty(name)))));
    broker.start();
    Field serverField = ArtemisBroker.class.getDeclaredField("server");
    serverField.setAccessible(true);
    ActiveMQServer server = ((EmbeddedActiveMQ) serverField.get(broker)).getActiveMQServer();
    server.registerBrokerPlugin(new JournalStallPlugin(server, Path.of(arguments[0])));
    System.out.println(READY);
    System.in.readAllBytes();
    System.exit(0);
  }

  private static String setting(String name, String defaultValue) {
    return System.getProperty("justonce.broker." + name, defaultValue);
  }
}
