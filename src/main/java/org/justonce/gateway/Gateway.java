package org.justonce.gateway;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.idempotency.FailFastCause;
import org.justonce.idempotency.FailFastSwitch;
import org.justonce.idempotency.KeyRules;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Figures;
import org.justonce.platform.Log;
import org.justonce.platform.Meters;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.ProblemException;

/** The routes of this node and their store, from the application's start until its stop. */
@NodeSingleton
class Gateway {

  private static final Log LOG = Log.of(Gateway.class);

  @Inject private Config config;
  @Inject private KeyRules rules;
  @Inject private JtaTransactions transactions;
  @Inject private FailFastSwitch failFast;
  @Inject private Meters meters;
  @Inject private Figures figures;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.max-response-bytes", defaultValue = "1048576")
  private int maxResponseBytes;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.admission-wait", defaultValue = "PT3S")
  private Duration admissionWait;

  private final Map<String, Service> services = new ConcurrentHashMap<>();
  private volatile ScheduledThreadPoolExecutor deadlines;
  private volatile GatewayStore store;
  private volatile HeldKeys keys;

  /**
   * Opens the routes, and connects to nothing yet.
   *
   * @return whether there are any
   * @throws IllegalArgumentException when a setting is wrong
   */
  boolean open(ThreadFactory threads) {
    GatewaySettings settings =
        GatewaySettings.read(
            config.getPropertyNames(), name -> config.getOptionalValue(name, String.class));
    if (settings.routes().isEmpty()) {
      return false;
    }
    deadlines = new ScheduledThreadPoolExecutor(1, threads);
    deadlines.setRemoveOnCancelPolicy(true);
    deadlines.prestartCoreThread();
    store =
        settings
            .redis()
            .<GatewayStore>map(redis -> new RedisStore(redis, rules.tombstones()))
            .orElseGet(() -> new DatabaseStore(transactions));
    keys = new HeldKeys(store);
    figures.show(
        "justonce_gateway_unstored_answers",
        "Answers of services that wait for the store.",
        keys::unstored);
    for (Route route : settings.routes()) {
      ServiceClient client = new ServiceClient(route, maxResponseBytes, deadlines);
      services.put(
          route.name(), new Service(route, client, new RouteFigures(route, meters), admissionWait));
      LOG.info("The gateway forwards " + route.prefix() + "/ to " + route.url() + "/");
    }
    return true;
  }

  /** The service of the route with this name. */
  Optional<Service> service(String route) {
    return Optional.ofNullable(services.get(route));
  }

  /** There are some only if there are routes. */
  HeldKeys keys() {
    return keys;
  }

  /**
   * Returns unless the fail-fast switch is closed. With Redis only an operator closes it: that the
   * database fails says nothing about Redis.
   *
   * @throws ProblemException 503 {@code idempotency-unavailable}
   */
  void requireOpen() {
    for (FailFastCause cause : failFast.causes()) {
      if (cause == FailFastCause.MANUAL || store instanceof DatabaseStore) {
        throw new ProblemException(CommonProblem.IDEMPOTENCY_UNAVAILABLE, cause.detail());
      }
    }
  }

  void close() {
    if (store != null) {
      keys.end();
      services.values().forEach(Service::close);
      deadlines.shutdownNow();
      store.close();
    }
  }
}
