package org.justonce.gateway;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import org.eclipse.microprofile.config.Config;
import org.justonce.application.Configured;
import org.justonce.application.job.JobSchedule;
import org.justonce.idempotency.FailFastCause;
import org.justonce.idempotency.FailFastSwitch;
import org.justonce.idempotency.KeyRules;
import org.justonce.outbound.OutboundProxy;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Figures;
import org.justonce.platform.Log;
import org.justonce.platform.Meters;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.ProblemException;
import org.justonce.setting.Setting;

/** The routes of this node and their store, from the application's start until its stop. */
@NodeSingleton
class Gateway {

  private static final Log LOG = Log.of(Gateway.class);

  @Inject private OutboundProxy proxy;
  @Inject private Config config;
  @Inject private KeyRules rules;
  @Inject private JtaTransactions transactions;
  @Inject private FailFastSwitch failFast;
  @Inject private Meters meters;
  @Inject private Figures figures;

  @Inject
  @Configured(Setting.MAX_RESPONSE_BYTES)
  private int maxResponseBytes;

  @Inject
  @Configured(Setting.ADMISSION_WAIT)
  private Duration admissionWait;

  private final Map<String, Service> services = new ConcurrentHashMap<>();
  private volatile ScheduledThreadPoolExecutor deadlines;
  private volatile GatewayStore store;
  private volatile HeldKeys keys;
  private volatile boolean isStopping;
  private volatile Semaphore streams;
  private volatile StoreWatch watch = new StoreWatch(true);

  /** Payara goes on taking requests after SIGTERM, and then cuts them. */
  private final Thread atSigterm = new Thread(() -> isStopping = true);

  void schedule(@Observes JobSchedule jobs) {
    if (open(jobs.threads())) {
      // One second is a third of the shortest lease.
      jobs.every(Duration.ofSeconds(1), "Lease renewal of the gateway", keys::keep);
      jobs.every(Duration.ofSeconds(5), "Check of the gateway's store", this::checkStore);
    }
    jobs.onStop(this::close);
  }

  /**
   * Opens the routes, and connects to nothing yet.
   *
   * @return whether there are any
   * @throws IllegalArgumentException when a setting is wrong
   */
  private boolean open(ThreadFactory threads) {
    GatewaySettings settings =
        GatewaySettings.read(
            config.getPropertyNames(), name -> config.getOptionalValue(name, String.class));
    watch = new StoreWatch(settings.checksPersistence());
    figures.show(
        "justonce_gateway_store_failing",
        "1 while Redis takes no new keys.",
        () -> watch.isFailing() ? 1 : 0);
    figures.show(
        "justonce_gateway_store_degraded",
        "1 while Redis fails, or could forget keys.",
        () -> isDegraded() ? 1 : 0);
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
    Runtime.getRuntime().addShutdownHook(atSigterm);
    streams = new Semaphore(settings.maxStreams());
    figures.show(
        "justonce_gateway_streams",
        "Open uploads, downloads and event streams.",
        () -> settings.maxStreams() - streams.availablePermits());
    figures.show(
        "justonce_gateway_unstored_answers",
        "Answers of services that wait for the store.",
        keys::unstored);
    for (Route route : settings.routes()) {
      ServiceClient client = new ServiceClient(route, maxResponseBytes, deadlines, proxy);
      services.put(
          route.name(),
          new Service(route, client, new RouteFigures(route, meters), admissionWait, streams));
      LOG.info("The gateway forwards " + route.prefix() + "/ to " + route.url() + "/");
      if (route.delivery().isEmpty()) {
        LOG.warn(
            "After a timeout or a 5xx the service of "
                + route
                + " gets the request again, and acts twice unless it knows idempotency keys. Choose justonce.gateway.routes."
                + route.name()
                + ".delivery: at-most-once, or at-least-once");
      }
    }
    return true;
  }

  /** The service of the route with this name. */
  Optional<Service> service(String route) {
    return Optional.ofNullable(services.get(route));
  }

  /** The node's permits for what is too large or too long for memory. */
  Semaphore streams() {
    return streams;
  }

  /** As of the last {@link #checkStore}. */
  boolean isDegraded() {
    return watch.isDegraded();
  }

  private void checkStore() {
    watch.check(store);
  }

  /** There are some only if there are routes. */
  HeldKeys keys() {
    return keys;
  }

  /**
   * Returns unless the node stops or the fail-fast switch is closed. With Redis only an operator
   * closes it: that the database fails says nothing about Redis.
   *
   * @throws ProblemException 503 {@code idempotency-unavailable}
   */
  void requireOpen() {
    if (isStopping) {
      throw new ProblemException(CommonProblem.IDEMPOTENCY_UNAVAILABLE, "This node is stopping.");
    }
    for (FailFastCause cause : failFast.causes()) {
      if (cause == FailFastCause.MANUAL || store instanceof DatabaseStore) {
        throw new ProblemException(CommonProblem.IDEMPOTENCY_UNAVAILABLE, cause.detail());
      }
    }
  }

  private void close() {
    if (store != null) {
      keys.end();
      services.values().forEach(Service::close);
      deadlines.shutdownNow();
      store.close();
      try {
        Runtime.getRuntime().removeShutdownHook(atSigterm);
      } catch (IllegalStateException e) {
        LOG.trace("The JVM is ending", e);
      }
    }
  }
}
