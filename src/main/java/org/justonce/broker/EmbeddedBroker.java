package org.justonce.broker;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.messaging.Destinations;

/**
 * Starts the embedded broker with the application, once the database has been accepted, and stops
 * it with it, if {@code justonce.broker.kind} is {@code embedded}. Its fields name no Artemis type,
 * so that it loads on a server that has none.
 */
@Singleton
@Startup
@DependsOn("SchemaMigration")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class EmbeddedBroker {

  /**
   * What the broker is started with.
   *
   * @param dataFolder where journal and bindings live
   * @param acceptor a {@code tcp://} address for clients outside this server; null for none
   * @param idCacheSize how many ids of messages to one address are kept to recognise duplicates
   */
  record Settings(
      String dataFolder,
      String user,
      String password,
      String acceptor,
      int idCacheSize,
      int maxDeliveryAttempts,
      Duration redeliveryDelay,
      double redeliveryMultiplier,
      Duration maxRedeliveryDelay,
      Destinations destinations) {

    Settings {
      require(idCacheSize >= 1, "id-cache-size must be 1 or more");
      require(maxDeliveryAttempts >= 1, "max-delivery-attempts must be 1 or more");
      require(!redeliveryDelay.isNegative(), "redelivery-delay must not be negative");
      require(redeliveryMultiplier >= 1, "redelivery-multiplier must be 1 or more");
      require(
          maxRedeliveryDelay.compareTo(redeliveryDelay) >= 0,
          "max-redelivery-delay must not be shorter than justonce.broker.redelivery-delay");
    }

    private static void require(boolean condition, String rule) {
      if (!condition) {
        throw new IllegalArgumentException("justonce.broker." + rule);
      }
    }
  }

  @Inject
  @ConfigProperty(name = "justonce.broker.kind", defaultValue = "remote")
  private String kind;

  @Inject
  @ConfigProperty(name = "justonce.data.dir", defaultValue = "data")
  private String dataFolder;

  @Inject
  @ConfigProperty(name = "justonce.broker.user")
  private Optional<String> user;

  @Inject
  @ConfigProperty(name = "justonce.broker.password")
  private Optional<String> password;

  @Inject
  @ConfigProperty(name = "justonce.broker.acceptor")
  private Optional<String> acceptor;

  @Inject
  @ConfigProperty(name = "justonce.broker.id-cache-size", defaultValue = "20000")
  private int idCacheSize;

  @Inject
  @ConfigProperty(name = "justonce.broker.max-delivery-attempts", defaultValue = "10")
  private int maxDeliveryAttempts;

  @Inject
  @ConfigProperty(name = "justonce.broker.redelivery-delay", defaultValue = "PT1S")
  private Duration redeliveryDelay;

  @Inject
  @ConfigProperty(name = "justonce.broker.redelivery-multiplier", defaultValue = "2.0")
  private double redeliveryMultiplier;

  @Inject
  @ConfigProperty(name = "justonce.broker.max-redelivery-delay", defaultValue = "PT30S")
  private Duration maxRedeliveryDelay;

  private LastingBroker broker;

  @PostConstruct
  void start() {
    if (!kind.equals("embedded")) {
      return;
    }
    broker =
        new LastingBroker(
            new Settings(
                dataFolder + "/broker",
                user.orElseThrow(() -> missing("user")),
                password.orElseThrow(() -> missing("password")),
                acceptor.orElse(null),
                idCacheSize,
                maxDeliveryAttempts,
                redeliveryDelay,
                redeliveryMultiplier,
                maxRedeliveryDelay,
                Destinations.configured()));
  }

  /**
   * What starts the embedded broker again if it has stopped by itself, and throws when that is not
   * possible yet; empty on a server without one. To run it again and again is safe.
   */
  public Optional<Runnable> restart() {
    return Optional.ofNullable(broker).map(running -> running::keepRunning);
  }

  private static IllegalStateException missing(String name) {
    return new IllegalStateException(
        "Set justonce.broker." + name + ": the embedded broker needs it");
  }

  @PreDestroy
  void stop() {
    if (broker != null) {
      broker.close();
    }
  }
}
