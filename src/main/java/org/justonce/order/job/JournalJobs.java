package org.justonce.order.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.justonce.application.job.JobSchedule;
import org.justonce.order.journal.JournalPosting;
import org.justonce.order.journal.SourceTable;
import org.justonce.order.money.JournalCatchUp;
import org.justonce.platform.Figures;
import org.justonce.platform.Log;
import org.justonce.platform.StoredInstant;

/** The periodic jobs that complete the journal with older money, and post its entries. */
@ApplicationScoped
public class JournalJobs {

  private static final Log LOG = Log.of(JournalJobs.class);

  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final int BATCH_SIZE = 500;

  private JournalCatchUp catchUp;
  private JournalPosting posting;

  private volatile Instant caughtUpAt = StoredInstant.now();
  private volatile Instant postedAt = StoredInstant.now();
  private volatile boolean isDayAhead;

  /** For the container. */
  public JournalJobs() {}

  @Inject
  public JournalJobs(JournalCatchUp catchUp, JournalPosting posting) {
    this.catchUp = catchUp;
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
    jobs.every(INTERVAL, "Catch-up of the journal", this::catchUp);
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

  /**
   * Enters all money that the journal lacks. A row that fails is left to the next run, and its
   * failure is thrown when all other rows are done.
   */
  public void catchUp() {
    Run run = new Run();
    for (SourceTable table : SourceTable.values()) {
      List<String> ids = catchUp.find(table, null, BATCH_SIZE);
      while (!ids.isEmpty()) {
        if (table == SourceTable.PAYMENT) {
          run.forEach(catchUp.recordPlainPayments(ids), catchUp::recordPayment);
        } else {
          run.forEach(ids, catchUp::recordReversal);
        }
        if (Thread.currentThread().isInterrupted()) {
          return;
        }
        ids = catchUp.find(table, ids.get(ids.size() - 1), BATCH_SIZE);
      }
    }
    run.forEach(catchUp.findDeletedRefunds(), catchUp::recordDeletedRefund);

    // A row that failed by chance gets its day in the next run. One that keeps failing does not
    // hold up the others.
    if (run.failure == null || !run.hasSucceeded) {
      posting.finishBackfill();
    }
    if (run.failure != null) {
      throw run.failure;
    }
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

  private static final class Run {
    boolean hasSucceeded;
    RuntimeException failure;

    void forEach(List<String> ids, Consumer<String> work) {
      for (String id : ids) {
        if (Thread.currentThread().isInterrupted()) {
          return;
        }
        try {
          work.accept(id);
          hasSucceeded = true;
        } catch (RuntimeException e) {
          failure = e;
          LOG.warn("The journal cannot record the money with the id " + id, e);
        }
      }
    }
  }
}
