package org.justonce.broker;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.CoreAddressConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.config.impl.SecurityConfiguration;
import org.apache.activemq.artemis.core.postoffice.QueueBinding;
import org.apache.activemq.artemis.core.security.Role;
import org.apache.activemq.artemis.core.server.ActivateCallback;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServer.SERVER_STATE;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.spi.core.security.ActiveMQJAASSecurityManager;
import org.apache.activemq.artemis.spi.core.security.jaas.InVMLoginModule;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.jms.Destinations;

/** A persistent Artemis in this JVM, reached at {@code vm://0}, with security on. */
final class ArtemisBroker {

  private static final String ROLE = "justonce";
  static final List<String> CONSUMERS = List.of("payment-results", "orders", "stock-movements");
  private static final String ANSWERS = "answers.#";

  /** In percent of the disk; beyond it the broker blocks its producers. */
  private static final int MAX_DISK_USAGE = 98;

  /** Without buckets, a subscription would remember the message group of every order. */
  static final int GROUP_BUCKETS = 1024;

  private static final int UNLIMITED = -1;

  private static final int STOP_SECONDS = 10;

  private final EmbeddedActiveMQ server = new EmbeddedActiveMQ();
  private final CountDownLatch hasStopped = new CountDownLatch(1);

  /** Not yet started. */
  ArtemisBroker(EmbeddedBroker.Settings settings) {
    try {
      server.setConfiguration(configuration(settings));
      server.setSecurityManager(users(settings));
      server.createActiveMQServer();
      server.getActiveMQServer().registerActivateCallback(end());
      server.getActiveMQServer().registerActivateCallback(groupBuckets(topic(settings)));
    } catch (Exception e) {
      throw new IllegalStateException("Cannot configure the embedded broker", e);
    }
  }

  /**
   * Starts the broker. When it returns, the broker is ready, or Artemis has logged why it is not.
   */
  void start() {
    try {
      server.start();
    } catch (Exception e) {
      throw new IllegalStateException("Cannot start the embedded broker", e);
    }
  }

  /** Whether it serves its clients. */
  boolean isRunning() {
    return state() == SERVER_STATE.STARTED && server.getActiveMQServer().isActive();
  }

  private SERVER_STATE state() {
    return server.getActiveMQServer().getState();
  }

  /**
   * Stops the broker; what it holds stays on disk. One that is already stopping by itself is waited
   * for, up to 10 seconds.
   *
   * @return whether it has stopped, so that another one may use its folder
   */
  boolean stop() {
    try {
      server.stop();
      return state() == SERVER_STATE.STOPPED || hasStopped.await(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (Exception e) {
      throw new IllegalStateException("Cannot stop the embedded broker", e);
    }
  }

  /** A subscription keeps the settings of its creation, so older ones get their buckets here. */
  private ActivateCallback groupBuckets(String topic) {
    return new ActivateCallback() {
      @Override
      public void activated() {
        server
            .getActiveMQServer()
            .getPostOffice()
            .getAllBindings()
            .filter(binding -> binding.getAddress().toString().equals(topic))
            .forEach(
                binding -> {
                  if (binding instanceof QueueBinding subscription) {
                    subscription.getQueue().setGroupBuckets(GROUP_BUCKETS);
                  }
                });
      }
    };
  }

  private static String topic(EmbeddedBroker.Settings settings) {
    return settings.destinations().topic().orElse("justonce.order-events");
  }

  /** Told of the end, whoever has stopped the broker. */
  private ActivateCallback end() {
    return new ActivateCallback() {
      @Override
      public void stop(ActiveMQServer stopped) {
        hasStopped.countDown();
      }

      @Override
      public void shutdown(ActiveMQServer stopped) {
        hasStopped.countDown();
      }
    };
  }

  private static Configuration configuration(EmbeddedBroker.Settings settings) throws Exception {
    Path data = Path.of(settings.dataFolder()).toAbsolutePath();
    Configuration configuration = new ConfigurationImpl();
    configuration
        .setName("justonce")
        .setPersistenceEnabled(true)
        .setPersistIDCache(true)
        .setIDCacheSize(settings.idCacheSize())
        .setJournalType(JournalType.NIO)
        .setJournalDirectory(data.resolve("journal").toString())
        .setBindingsDirectory(data.resolve("bindings").toString())
        .setPagingDirectory(data.resolve("paging").toString())
        .setLargeMessagesDirectory(data.resolve("large-messages").toString())
        .setNodeManagerLockDirectory(data.resolve("lock").toString())
        .setMaxDiskUsage(MAX_DISK_USAGE)
        .setSecurityEnabled(true)
        .setJMXManagementEnabled(false)
        .addAcceptorConfiguration("in-vm", "vm://0");
    if (settings.acceptor() != null) {
      configuration.addAcceptorConfiguration("tcp", settings.acceptor());
    }
    Role role =
        new Role(ROLE, true, true, true, true, true, true, false, true, true, true, false, false);
    configuration.putSecurityRoles("#", Set.of(role));
    addDestinations(configuration, settings);
    configuration.registerBrokerPlugin(new ReadableMessages());
    return configuration;
  }

  private static void addDestinations(
      Configuration configuration, EmbeddedBroker.Settings settings) {
    Destinations names = settings.destinations();
    List<ConsumedQueue> queues = CONSUMERS.stream().map(names::queue).toList();
    configuration.addAddressSetting(
        "#", addressSettings(settings, names.deadLetters(queues.get(0))));
    configuration.addAddressSetting(ANSWERS, settingsOfAnswers());
    for (ConsumedQueue queue : queues) {
      addQueue(configuration, queue.queue());
      configuration.addAddressSetting(
          queue.queue(), addressSettings(settings, names.deadLetters(queue)));
    }
    for (String deadLetters :
        Stream.concat(queues.stream(), OutboundDestinations.of(names).stream())
            .map(names::deadLetters)
            .distinct()
            .toList()) {
      addQueue(configuration, deadLetters);
      configuration.addAddressSetting(deadLetters, settingsOfDeadLetters());
    }
    addTopic(configuration, topic(settings));
    configuration.addAddressSetting(topic(settings), settingsOfEvents());
  }

  private static AddressSettings addressSettings(
      EmbeddedBroker.Settings settings, String deadLetters) {
    return new AddressSettings()
        .setDeadLetterAddress(SimpleString.of(deadLetters))
        .setExpiryAddress(SimpleString.of(deadLetters))
        .setMaxDeliveryAttempts(settings.maxDeliveryAttempts())
        .setRedeliveryDelay(settings.redeliveryDelay().toMillis())
        .setRedeliveryMultiplier(settings.redeliveryMultiplier())
        .setMaxRedeliveryDelay(settings.maxRedeliveryDelay().toMillis())
        .setAutoCreateQueues(false)
        .setAutoCreateAddresses(false);
  }

  /** A dead letter that was not sent again after all stays where it is, and is seen at once. */
  private static AddressSettings settingsOfDeadLetters() {
    return new AddressSettings().setMaxDeliveryAttempts(UNLIMITED).setRedeliveryDelay(0);
  }

  /** An event waits until its subscriber takes it. A delay would let the next events overtake. */
  private static AddressSettings settingsOfEvents() {
    return new AddressSettings()
        .setMaxDeliveryAttempts(UNLIMITED)
        .setRedeliveryDelay(0)
        .setDefaultGroupBuckets(GROUP_BUCKETS);
  }

  /** Whoever waits for answers makes its queue by waiting; they stay while it is away. */
  private static AddressSettings settingsOfAnswers() {
    return new AddressSettings()
        .setMaxDeliveryAttempts(UNLIMITED)
        .setAutoCreateAddresses(true)
        .setAutoCreateQueues(true)
        .setAutoDeleteAddresses(false)
        .setAutoDeleteQueues(false)
        .setExpiryAddress(SimpleString.of("")) // a reply that has expired is no dead letter
        .setDefaultAddressRoutingType(RoutingType.ANYCAST)
        .setDefaultQueueRoutingType(RoutingType.ANYCAST);
  }

  private static void addQueue(Configuration configuration, String name) {
    configuration.addAddressConfiguration(
        new CoreAddressConfiguration()
            .setName(name)
            .addRoutingType(RoutingType.ANYCAST)
            .addQueueConfiguration(
                QueueConfiguration.of(name).setRoutingType(RoutingType.ANYCAST).setDurable(true)));
  }

  private static void addTopic(Configuration configuration, String name) {
    configuration.addAddressConfiguration(
        new CoreAddressConfiguration().setName(name).addRoutingType(RoutingType.MULTICAST));
  }

  private static ActiveMQJAASSecurityManager users(EmbeddedBroker.Settings settings) {
    SecurityConfiguration users = new SecurityConfiguration();
    users.addUser(settings.user(), settings.password());
    users.addRole(settings.user(), ROLE);
    return new ActiveMQJAASSecurityManager(InVMLoginModule.class.getName(), users);
  }
}
