package org.justonce.order.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.justonce.background.MeasuredPurge;
import org.justonce.dialect.PurgeRule;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.setting.Setting;

/** Deletes what happened to orders long ago, on every node. Orders and payments stay. */
@ApplicationScoped
public class HistoryPurge {

  private static final int BATCH = 1000;
  private static final Duration PAUSE = Duration.ofMillis(20);

  @Inject private MeasuredPurge purge;

  @Inject
  @Configured(Setting.HISTORY_RETENTION)
  private Duration retention;

  @Inject
  @Configured(Setting.HISTORY_PURGE_INTERVAL)
  private Duration interval;

  void schedule(@Observes JobSchedule jobs) {
    PurgeRule old =
        new PurgeRule(
            "order_history", List.of("order_id", "id"), "occurred_at", retention, "1 = 1");
    PurgeRule oldNotes =
        new PurgeRule("order_note", List.of("order_id", "id"), "occurred_at", retention, "1 = 1");
    jobs.every(
        interval,
        "Purge of old order history",
        () -> {
          purge.run(old, BATCH, PAUSE);
          purge.run(oldNotes, BATCH, PAUSE);
        });
  }
}
