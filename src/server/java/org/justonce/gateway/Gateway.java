package org.justonce.gateway;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import org.eclipse.microprofile.config.Config;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.FailFastCause;
import org.justonce.idempotency.FailFastSwitch;
import org.justonce.idempotency.admission.KeyRules;
import org.justonce.metrics.Figures;
import org.justonce.metrics.Meters;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.outbound.OutboundProxy;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;
import org.justonce.setting.Setting;
import org.justonce.throttle.FairQueue;

/** The routes and idempotency store of the gateway, a reverse proxy that deduplicates requests. */
@NodeSingleton
class Gateway {

  private static final Log LOG = Log.of(Gateway.class);

  @Inject private OutboundProxy proxy;
  @Inject private Config config;
  @Inject private KeyRules keyRules;
  @Inject private JtaTransactions transactions;
  @Inject private FailFastSwitch failFast;
  @Inject private Meters meters;
  @Inject private Figures gauges;

  @Inject
  @Configured(Setting.MAX_RESPONSE_BYTES)
  private int maxResponseBytes;

  @Inject
  @Configured(Setting.ADMISSION_WAIT)
  private Duration maxPermitWait;

  private final Map<String, UpstreamService> services = new ConcurrentHashMap<>();
  private final StoreHealth storeHealth = new StoreHealth();
  private volatile ScheduledThreadPoolExecutor timeoutTimer;
  private volatile GatewayStore store;
  private volatile HeldKeys heldKeys;
  private volatile boolean isStopping;
  private volatile FairQueue.Lane streamPermits;

  /** Makes the gateway reject writes after SIGTERM. Payara would accept and then abort them. */
  private final Thread shutdownHook = new Thread(() -> isStopping = true);

  void schedule(@Observes JobSchedule jobs) {
    if (open(jobs.threads())) {
      // One second is a third of the shortest lease on an idempotency key.
      jobs.every(Duration.ofSeconds(1), "Lease renewal of the gateway", heldKeys::renewAndRetry);
      jobs.every(Duration.ofSeconds(5), "Check of the gateway's store", this::checkStore);
    }
    jobs.onStop(this::close);
  }

  /**
   * Sets up the configured routes, without connecting to any service yet.
   *
   * @return whether any route is configured
   * @throws IllegalArgumentException when a setting is wrong
   */
  private boolean open(ThreadFactory threads) {
    GatewaySettings settings =
        GatewaySettings.read(
            config.getPropertyNames(), name -> config.getOptionalValue(name, String.class));
    gauges.show(
        "justonce_gateway_store_failing",
        "1 while Redis takes no new keys.",
        () -> storeHealth.isFailing() ? 1 : 0);
    gauges.show(
        "justonce_gateway_store_degraded",
        "1 while the gateway's health is degraded.",
        () -> isDegraded() ? 1 : 0);
    if (settings.routes().isEmpty()) {
      return false;
    }
    timeoutTimer = new ScheduledThreadPoolExecutor(1, threads);
    timeoutTimer.setRemoveOnCancelPolicy(true);
    timeoutTimer.prestartCoreThread();
    store =
        settings
            .redis()
            .<GatewayStore>map(redis -> new RedisStore(redis, keyRules.tombstones()))
            .orElseGet(() -> new DatabaseStore(transactions, keyRules.tombstones()));
    heldKeys = new HeldKeys(store);
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    streamPermits = FairQueue.laneWithReserve(settings.maxStreams());
    gauges.show(
        "justonce_gateway_streams",
        "Open uploads, downloads and event streams.",
        streamPermits::inUse);
    gauges.show(
        "justonce_gateway_unstored_answers",
        "Answers of services that wait for the store.",
        heldKeys::pendingResponseCount);
    for (Route route : settings.routes()) {
      ServiceClient client = new ServiceClient(route, maxResponseBytes, timeoutTimer, proxy);
      services.put(
          route.name(),
          new UpstreamService(
              route, client, new RouteMetrics(route, meters), maxPermitWait, streamPermits));
      LOG.info(
          "The gateway forwards %s/ to %s/, with the delivery %s"
              .formatted(
                  route.prefix(),
                  route.url(),
                  route.atMostOnce() ? "at-most-once" : "at-least-once"));
    }
    return true;
  }

  Optional<UpstreamService> service(String route) {
    return Optional.ofNullable(services.get(route));
  }

  /** Limits the concurrent large uploads, downloads and event streams of this node. */
  FairQueue.Lane streamPermits() {
    return streamPermits;
  }

  /** Whether the last {@link #checkStore} found a fault. */
  boolean isDegraded() {
    return storeHealth.isFailing();
  }

  private void checkStore() {
    storeHealth.check(store);
  }

  /** Returns the idempotency keys that this node has leased; null if no route is configured. */
  HeldKeys heldKeys() {
    return heldKeys;
  }

  /**
   * Rejects the request if the node is stopping or its fail-fast switch blocks writes. With Redis,
   * only an operator's manual block applies, because a database failure does not affect Redis.
   *
   * @throws ProblemException 503 {@code idempotency-unavailable}
   */
  void requireAcceptingWrites() {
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
      heldKeys.flushBeforeStop();
      services.values().forEach(UpstreamService::close);
      timeoutTimer.shutdownNow();
      store.close();
      try {
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
      } catch (IllegalStateException e) {
        LOG.trace("The JVM is ending", e);
      }
    }
  }
}
