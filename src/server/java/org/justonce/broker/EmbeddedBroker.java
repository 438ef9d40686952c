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
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.messaging.jms.Destinations;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.setting.Setting;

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
      if (maxRedeliveryDelay.compareTo(redeliveryDelay) < 0) {
        throw new IllegalArgumentException(
            "justonce.broker.max-redelivery-delay must not be shorter than justonce.broker.redelivery-delay");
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
  @Configured(Setting.BROKER_ID_CACHE_SIZE)
  private int idCacheSize;

  @Inject
  @Configured(Setting.MAX_DELIVERY_ATTEMPTS)
  private int maxDeliveryAttempts;

  @Inject
  @Configured(Setting.REDELIVERY_DELAY)
  private Duration redeliveryDelay;

  @Inject
  @Configured(Setting.REDELIVERY_MULTIPLIER)
  private String redeliveryMultiplier;

  @Inject
  @Configured(Setting.MAX_REDELIVERY_DELAY)
  private Duration maxRedeliveryDelay;

  private RestartingBroker broker;

  @PostConstruct
  void start() {
    if (!kind.equals("embedded")) {
      return;
    }
    broker =
        new RestartingBroker(
            new Settings(
                dataFolder + "/broker",
                user.orElseThrow(() -> missing("user")),
                password.orElseThrow(() -> missing("password")),
                acceptor.orElse(null),
                idCacheSize,
                maxDeliveryAttempts,
                redeliveryDelay,
                Double.parseDouble(redeliveryMultiplier),
                maxRedeliveryDelay,
                Destinations.configured()));
  }

  /** Schedules the job that restarts the broker if it has stopped by itself. */
  public void schedule(@Observes JobSchedule jobs) {
    if (broker != null) {
      jobs.every(Duration.ofSeconds(3), "Embedded broker", broker::restartIfStopped);
    }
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
