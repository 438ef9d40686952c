package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.justonce.dialect.PurgeRule;
import org.justonce.node.job.JobSchedule;
import org.justonce.sql.Purge;

/** Saves the counts of rejected idempotency keys, and purges old counts and discarded messages. */
@ApplicationScoped
public class SupportDataJobs {

  private static final int BATCH_SIZE = 1000;
  private static final Duration PAUSE_BETWEEN_BATCHES = Duration.ofMillis(20);

  private static final List<PurgeRule> PURGE_RULES =
      List.of(
          new PurgeRule(
              "key_refusal",
              List.of("tenant", "idempotency_key", "code"),
              "last_at",
              KeyRejectionStore.RETENTION,
              "1 = 1"),
          new PurgeRule(
              "closed_message", List.of("id"), "closed_at", ClosedMessages.RETENTION, "1 = 1"));

  @Inject private KeyRejectionBuffer buffer;
  @Inject private KeyRejectionStore rejections;
  @Inject private Purge purge;

  void schedule(@Observes JobSchedule jobs) {
    jobs.every(
        Duration.ofSeconds(5), "Note of refused keys", () -> buffer.flushTo(rejections::add));
    jobs.every(
        Duration.ofMinutes(10),
        "Purge of old notes for operators",
        () -> PURGE_RULES.forEach(rule -> purge.run(rule, BATCH_SIZE, PAUSE_BETWEEN_BATCHES)));
  }
}
