package org.justonce.accounting.journal;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.justonce.container.NodeSingleton;
import org.justonce.metrics.Figures;
import org.justonce.node.job.JobSchedule;
import org.justonce.sql.StoredInstant;

/**
 * The periodic jobs that give new journal entries their number and day ("posting"), and that check
 * that the latest day, which is still open, is not in the future.
 */
@NodeSingleton
public class JournalJobs {

  public static final Duration INTERVAL = Duration.ofSeconds(10);

  private final JournalPosting posting;
  private volatile Instant caughtUpAt = StoredInstant.now();
  private volatile Instant postedAt = StoredInstant.now();
  private volatile boolean isDayAhead;

  @Inject
  public JournalJobs(JournalPosting posting) {
    this.posting = posting;
  }

  void schedule(@Observes JobSchedule jobs, Figures gauges) {
    gauges.show(
        "justonce_journal_delay_seconds",
        "The time since this node last found the journal complete and posted.",
        () -> delay().toSeconds());
    gauges.show(
        "justonce_journal_day_ahead",
        "1 while the journal's open day lies ahead, because a clock was wrong.",
        () -> isDayAhead ? 1 : 0);

    jobs.every(INTERVAL, "Posting of the journal", this::post);
    jobs.every(INTERVAL, "Check of the journal's open day", this::checkOpenDay);
  }

  /** Throws {@link IllegalStateException} while the open day lies ahead. */
  public void checkOpenDay() {
    Optional<LocalDate> day = posting.openDayAhead();
    isDayAhead = day.isPresent();
    if (day.isPresent()) {
      throw new IllegalStateException(
          "The journal's open day, %s, lies ahead. See the runbook of JustonceJournalDayAhead"
              .formatted(day.get()));
    }
  }

  Duration delay() {
    return Duration.between(
        caughtUpAt.isBefore(postedAt) ? caughtUpAt : postedAt, StoredInstant.now());
  }

  /** Notes that all money has its journal entries, which the gauge of the delay shows. */
  public void markCaughtUp() {
    caughtUpAt = StoredInstant.now();
  }

  /** Posts all entries that wait, and closes the days before today. */
  public void post() {
    boolean hasMore = true;
    while (hasMore && !Thread.currentThread().isInterrupted()) {
      hasMore = posting.postBatch();
    }
    postedAt = StoredInstant.now();
  }
}
