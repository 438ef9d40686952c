package org.justonce.it.rig;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.CoreAddressConfiguration;
import org.apache.activemq.artemis.core.config.FileDeploymentManager;
import org.apache.activemq.artemis.core.config.impl.FileConfiguration;
import org.apache.activemq.artemis.core.config.impl.SecurityConfiguration;
import org.apache.activemq.artemis.core.security.Role;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.spi.core.security.ActiveMQJAASSecurityManager;
import org.apache.activemq.artemis.spi.core.security.jaas.InVMLoginModule;

/**
 * A broker of the version that is embedded, in a process of its own: as the documented {@code
 * broker.xml} says, but that it gives messages up soon, and has the queues of the example
 * applications.
 */
final class BrokerMain {

  static final String READY = "BROKER READY";

  /** The property with the number of attempts. */
  static final String ATTEMPTS = "justonce.test.attempts";

  private static final String TICKETS = "tickets.refunds";
  private static final String SHIPMENTS = "bookshop.shipments";

  private BrokerMain() {}

  /**
   * Runs a broker until the process ends.
   *
   * @param arguments the URL of the configuration, whose variables are properties of this JVM; the
   *     folder of the process
   */
  public static void main(String[] arguments) throws Exception {
    FileConfiguration configuration = new FileConfiguration();
    new FileDeploymentManager(arguments[0]).addDeployable(configuration).readConfiguration();
    configuration.setJMXManagementEnabled(false);

    for (String queue :
        List.of(
            "justonce.payment-results", "justonce.orders", "justonce.stock-movements", TICKETS)) {
      configuration
          .getAddressSettings()
          .computeIfAbsent(queue, any -> new AddressSettings())
          .setDeadLetterAddress(SimpleString.of("DLQ"))
          .setMaxDeliveryAttempts(Integer.getInteger(ATTEMPTS))
          .setRedeliveryDelay(100)
          .setRedeliveryMultiplier(1.0);
    }
    // As the library's manual says for ordered messages.
    configuration
        .getAddressSettings()
        .put(SHIPMENTS, new AddressSettings().setMaxDeliveryAttempts(-1).setRedeliveryDelay(0));
    Role application =
        new Role(
            ServerSetup.BROKER_USER,
            true,
            true,
            false,
            false,
            false,
            false,
            false,
            true,
            true,
            false,
            false,
            false);
    for (String queue : List.of(TICKETS, SHIPMENTS)) {
      configuration.addAddressConfiguration(
          new CoreAddressConfiguration()
              .setName(queue)
              .addRoutingType(RoutingType.ANYCAST)
              .addQueueConfiguration(
                  QueueConfiguration.of(queue).setRoutingType(RoutingType.ANYCAST)));
      configuration.putSecurityRoles(queue, Set.of(application));
    }
    SecurityConfiguration users = new SecurityConfiguration();
    for (Map.Entry<String, String> user : BrokerUsers.ROLES.entrySet()) {
      users.addUser(user.getKey(), ServerSetup.BROKER_PASSWORD);
      users.addRole(user.getKey(), user.getValue());
    }
    EmbeddedActiveMQ server = new EmbeddedActiveMQ();
    server.setConfiguration(configuration);
    server.setSecurityManager(
        new ActiveMQJAASSecurityManager(InVMLoginModule.class.getName(), users));
    server.start();
    ActiveMQServer broker = server.getActiveMQServer();
    broker.registerBrokerPlugin(new JournalStallPlugin(broker, Path.of(arguments[1])));
    System.out.println(READY);
  }
}
