package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.ToDoubleFunction;
import org.justonce.application.Configured;
import org.justonce.application.job.JobSchedule;
import org.justonce.platform.Figures;
import org.justonce.platform.MeasuredPurge;
import org.justonce.setting.Setting;

/**
 * Gives up what has failed for too long, shows how the endpoints are, and purges; on every node.
 */
@ApplicationScoped
public class UpkeepWork {

  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final int PURGE_BATCH = 1000;
  private static final Duration PURGE_PAUSE = Duration.ofMillis(20);

  @Inject private EndpointSettings settings;
  @Inject private Upkeep upkeep;
  @Inject private Figures figures;
  @Inject private MeasuredPurge purge;

  @Inject
  @Configured(Setting.OUTBOX_RETENTION)
  private Duration retention;

  @Inject
  @Configured(Setting.MESSAGES_PURGE_INTERVAL)
  private Duration purgeInterval;

  /** Null when it is not known. */
  private volatile Upkeep.Survey last;

  void schedule(@Observes JobSchedule jobs) {
    show(
        "justonce_endpoint_oldest_waiting_seconds",
        "Age of the oldest event that waits for an enabled webhook endpoint; 0 if none does.",
        Upkeep.Survey::oldestWaitingSeconds);
    show(
        "justonce_endpoints_failing",
        "Enabled webhook endpoints whose last try failed.",
        Upkeep.Survey::failing);
    show(
        "justonce_endpoints_switched_off",
        "Webhook endpoints that Justonce has switched off: after a 410, or days without a success.",
        Upkeep.Survey::switchedOff);
    Duration giveUpAfter = settings.rules().giveUpAfter();
    jobs.every(INTERVAL, "Upkeep of webhook endpoints", () -> keepUp(giveUpAfter));
    jobs.every(
        purgeInterval,
        "Purge of old deliveries",
        () ->
            Upkeep.purgeRules(retention)
                .forEach(rule -> purge.run(rule, PURGE_BATCH, PURGE_PAUSE)));
  }

  private void show(String name, String description, ToDoubleFunction<Upkeep.Survey> figure) {
    figures.show(
        name,
        description,
        () -> Optional.ofNullable(last).map(figure::applyAsDouble).orElse(Double.NaN));
  }

  /** In turns, and for one interval at most: millions of one endpoint must not starve the rest. */
  private void keepUp(Duration giveUpAfter) {
    try {
      last = upkeep.survey(giveUpAfter);
    } catch (RuntimeException e) {
      last = null;
      throw e;
    }
    Queue<String> due = new ArrayDeque<>(last.overdueIds());
    long end = System.nanoTime() + INTERVAL.toNanos();
    while (!due.isEmpty()
        && System.nanoTime() - end < 0
        && !Thread.currentThread().isInterrupted()) {
      String id = due.remove();
      if (upkeep.giveUp(id, giveUpAfter)) {
        due.add(id);
      }
    }
  }
}
