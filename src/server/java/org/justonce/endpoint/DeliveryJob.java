package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.metrics.Meters;
import org.justonce.node.job.JobSchedule;
import org.justonce.outbound.OutboundProxy;
import org.justonce.outbound.OutboundSwitch;

/** The job that polls for due webhook deliveries and sends them. It runs on every node. */
@ApplicationScoped
public class DeliveryJob {

  private static final Duration INTERVAL = Duration.ofMillis(200);

  /** While no endpoint is enabled, the job polls only once per second. */
  private static final int IDLE_POLLS_SKIPPED = 4;

  /** These threads, plus one for failing endpoints, limit the dispatcher's database connections. */
  private static final int DATABASE_THREADS = 3;

  private static final Metadata ATTEMPT_METRIC =
      Metadata.builder()
          .withName("justonce_endpoint_tries")
          .withDescription("Tries of this node to send an event to a webhook endpoint.")
          .build();

  @Inject private EndpointSettings settings;
  @Inject private DeliveryTransactions transactions;
  @Inject private Meters meters;
  @Inject private OutboundProxy proxy;
  @Inject private OutboundSwitch outbound;

  private final List<ExecutorService> executors = new ArrayList<>();
  private EndpointClient client;
  private Dispatcher dispatcher;
  private int pollsToSkip;

  void schedule(@Observes JobSchedule jobs) {
    Stream.of("taken", "refused", "unanswered").forEach(this::counter);
    if (outbound.isOff()) {
      return;
    }
    DeliveryRules rules = settings.rules();
    ScheduledThreadPoolExecutor timeoutTimer =
        registerForStop(new ScheduledThreadPoolExecutor(1, jobs.threads()));
    timeoutTimer.setRemoveOnCancelPolicy(true);
    client = new EndpointClient(settings.targetPolicy(), rules.timeout(), timeoutTimer, proxy);
    dispatcher =
        new Dispatcher(
            (endpoint, results, window) ->
                transactions.recordAndClaim(endpoint, results, window, rules),
            this::send,
            new Dispatcher.Threads(
                registerForStop(Executors.newFixedThreadPool(DATABASE_THREADS, jobs.threads())),
                registerForStop(Executors.newFixedThreadPool(1, jobs.threads())),
                registerForStop(Executors.newCachedThreadPool(jobs.threads()))),
            rules.maxConcurrent());
    jobs.onStop(this::stop);
    jobs.every(INTERVAL, "Deliveries to webhook endpoints", this::poll);
  }

  private <E extends ExecutorService> E registerForStop(E executor) {
    executors.add(executor);
    return executor;
  }

  private void poll() {
    if (pollsToSkip > 0) {
      pollsToSkip--;
      return;
    }
    List<DeliveryTransactions.Backlog> backlogs = transactions.findBacklogs();
    pollsToSkip = backlogs.isEmpty() ? IDLE_POLLS_SKIPPED : 0;
    dispatcher.dispatch(backlogs);
    client.closeExpiredConnections();
    dispatcher.requireWorkingTurns();
  }

  private Attempt send(ClaimedDelivery delivery) {
    Attempt attempt = client.send(delivery);
    String failure = attempt.status() == null ? "unanswered" : "refused";
    counter(attempt.isSuccessful() ? "taken" : failure).accept(1);
    return attempt;
  }

  private LongConsumer counter(String outcome) {
    return meters.counter(ATTEMPT_METRIC, new Tag("outcome", outcome));
  }

  private void stop() {
    executors.forEach(ExecutorService::shutdownNow);
    client.close();
  }
}
