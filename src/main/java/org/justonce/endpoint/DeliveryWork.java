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
import org.justonce.application.job.JobSchedule;
import org.justonce.outbound.OutboundProxy;
import org.justonce.platform.Meters;

/** Sends events to endpoints, on every node. It looks for work five times a second. */
@ApplicationScoped
public class DeliveryWork {

  private static final Duration INTERVAL = Duration.ofMillis(200);

  /** As long as there is no endpoint, it looks only each second. */
  private static final int LOOKS_LEFT_OUT = 4;

  /** With the one for failing endpoints, these are all connections that turns take. */
  private static final int TURNS_AT_ONCE = 3;

  private static final Metadata TRIES =
      Metadata.builder()
          .withName("justonce_endpoint_tries")
          .withDescription("Tries of this node to send an event to a webhook endpoint.")
          .build();

  @Inject private EndpointSettings settings;
  @Inject private DeliveryTurns turns;
  @Inject private Meters meters;
  @Inject private OutboundProxy proxy;

  private final List<ExecutorService> executors = new ArrayList<>();
  private EndpointClient client;
  private Dispatcher dispatcher;
  private int looksToLeaveOut;

  void schedule(@Observes JobSchedule jobs) {
    DeliveryRules rules = settings.rules();
    ScheduledThreadPoolExecutor deadlines =
        keep(new ScheduledThreadPoolExecutor(1, jobs.threads()));
    deadlines.setRemoveOnCancelPolicy(true);
    client = new EndpointClient(settings.targets(), rules.timeout(), deadlines, proxy);
    Stream.of("taken", "refused", "unanswered").forEach(this::counter);
    dispatcher =
        new Dispatcher(
            (endpoint, done, room) -> turns.recordAndClaim(endpoint, done, room, rules),
            this::send,
            new Dispatcher.Threads(
                keep(Executors.newFixedThreadPool(TURNS_AT_ONCE, jobs.threads())),
                keep(Executors.newFixedThreadPool(1, jobs.threads())),
                keep(Executors.newCachedThreadPool(jobs.threads()))),
            rules.maxConcurrent());
    jobs.onStop(this::stop);
    jobs.every(INTERVAL, "Deliveries to webhook endpoints", this::look);
  }

  private <E extends ExecutorService> E keep(E executor) {
    executors.add(executor);
    return executor;
  }

  private void look() {
    if (looksToLeaveOut > 0) {
      looksToLeaveOut--;
      return;
    }
    List<DeliveryTurns.Backlog> found = turns.findBacklogs();
    looksToLeaveOut = found.isEmpty() ? LOOKS_LEFT_OUT : 0;
    dispatcher.dispatch(found);
    client.closeExpiredConnections();
  }

  private Attempt send(ClaimedDelivery sending) {
    Attempt attempt = client.send(sending);
    String failure = attempt.status() == null ? "unanswered" : "refused";
    counter(attempt.isTaken() ? "taken" : failure).accept(1);
    return attempt;
  }

  private LongConsumer counter(String outcome) {
    return meters.counter(TRIES, new Tag("outcome", outcome));
  }

  private void stop() {
    executors.forEach(ExecutorService::shutdownNow);
    client.close();
  }
}
