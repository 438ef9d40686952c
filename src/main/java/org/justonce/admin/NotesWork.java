package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.justonce.application.job.JobSchedule;
import org.justonce.platform.Purge;
import org.justonce.platform.PurgeRule;

/** Stores the refusals of keys that this node has counted, and deletes old notes for operators. */
@ApplicationScoped
public class NotesWork {

  private static final int BATCH = 1000;
  private static final Duration PAUSE = Duration.ofMillis(20);

  private static final List<PurgeRule> OLD =
      List.of(
          new PurgeRule(
              "key_refusal",
              List.of("tenant", "idempotency_key", "code"),
              "last_at",
              KeyRefusals.KEPT,
              "1 = 1"),
          new PurgeRule(
              "closed_message", List.of("id"), "closed_at", ClosedMessages.KEPT, "1 = 1"));

  @Inject private FreshRefusals fresh;
  @Inject private KeyRefusals refusals;
  @Inject private Purge purge;

  void schedule(@Observes JobSchedule jobs) {
    jobs.every(Duration.ofSeconds(5), "Note of refused keys", () -> fresh.handTo(refusals::add));
    jobs.every(
        Duration.ofMinutes(10),
        "Purge of old notes for operators",
        () -> OLD.forEach(rule -> purge.run(rule, BATCH, PAUSE)));
  }
}
