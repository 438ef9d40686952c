package org.justonce.it.rig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.apache.activemq.artemis.core.config.FileDeploymentManager;
import org.apache.activemq.artemis.core.config.impl.FileConfiguration;
import org.apache.activemq.artemis.core.config.impl.SecurityConfiguration;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;
import org.apache.activemq.artemis.spi.core.security.ActiveMQJAASSecurityManager;
import org.apache.activemq.artemis.spi.core.security.jaas.InVMLoginModule;

/** Starts an Artemis in this JVM from the manual's {@code broker.xml}, for {@link BrokerUsers}. */
public final class ExampleBroker {

  private ExampleBroker() {}

  /** Starts it on the loopback port, with its messages in the folder's {@code data}. */
  public static ActiveMQServer start(Path folder, int port, UnaryOperator<String> change)
      throws Exception {
    String xml =
        Files.readString(Path.of("src/docs/examples/broker.xml"))
            .replaceFirst("(?<=<acceptor name=\"clients\">)[^<]*", "tcp://127.0.0.1:" + port);
    Path file = Files.writeString(folder.resolve("broker.xml"), change.apply(xml));
    FileConfiguration configuration = new FileConfiguration();
    new FileDeploymentManager(file.toUri().toString())
        .addDeployable(configuration)
        .readConfiguration();
    configuration.setBrokerInstance(folder.toFile());
    configuration.setJMXManagementEnabled(false);
    SecurityConfiguration users = new SecurityConfiguration();
    BrokerUsers.ROLES.forEach(
        (user, role) -> {
          users.addUser(user, ServerSetup.BROKER_PASSWORD);
          users.addRole(user, role);
        });
    ActiveMQServer broker =
        new ActiveMQServerImpl(
            configuration, new ActiveMQJAASSecurityManager(InVMLoginModule.class.getName(), users));
    broker.start();
    return broker;
  }

  /** Leaves the topic with the settings of all other addresses. */
  public static String withoutTheTopicsSettings(String xml) {
    return xml.replaceFirst(
        "(?s)<address-setting match=\"justonce.order-events\">.*?</address-setting>", "");
  }
}
