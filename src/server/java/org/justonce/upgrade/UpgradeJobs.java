package org.justonce.upgrade;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.justonce.accounting.journal.JournalJobs;
import org.justonce.accounting.journal.JournalPosting;
import org.justonce.container.NodeSingleton;
import org.justonce.node.job.JobSchedule;
import org.justonce.payment.JournalMarks;
import org.justonce.platform.Log;

/** The periodic jobs that link older money by id, and enter it into the journal. */
@NodeSingleton
public record UpgradeJobs(JournalCatchUp catchUp, JournalPosting posting, JournalJobs journalJobs) {

  private static final Log LOG = Log.of(UpgradeJobs.class);
  private static final int BATCH_SIZE = 500;

  @Inject
  public UpgradeJobs {}

  void schedule(@Observes JobSchedule jobs, ReceiptLinker linker) {
    jobs.forEach(
        Duration.ofSeconds(30),
        "Linking of receipts",
        () -> linker.findUnlinked(1000),
        linker::link);
    jobs.every(JournalJobs.INTERVAL, "Catch-up of the journal", this::completeJournal);
  }

  /**
   * Enters all money that the journal lacks, and then lets the posting begin. A row that fails is
   * left to the next run, and its failure is thrown when all other rows are done.
   */
  public void completeJournal() {
    Run run = new Run();
    for (JournalMarks table : JournalMarks.values()) {
      List<String> ids = catchUp.find(table, null, BATCH_SIZE);
      while (!ids.isEmpty()) {
        if (table == JournalMarks.PAYMENT) {
          List<String> otherIds = recordPlainPayments(ids);
          run.hasSucceeded |= otherIds.size() < ids.size();
          run.forEach(otherIds, catchUp::recordPayment);
        } else {
          run.forEach(ids, catchUp::recordReversal);
        }
        if (Thread.currentThread().isInterrupted()) {
          return;
        }
        ids = catchUp.find(table, ids.get(ids.size() - 1), BATCH_SIZE);
      }
    }
    // The posting waits one more run for a row that may have failed by chance, so that the row gets
    // its own day. It does not wait for a row that keeps failing.
    if (run.failure == null || !run.hasSucceeded) {
      posting.finishBackfill();
    }
    if (run.failure != null) {
      throw run.failure;
    }
    journalJobs.markCaughtUp();
  }

  /** Returns the payments that are left to be recorded one by one; all, if one fails the batch. */
  private List<String> recordPlainPayments(List<String> ids) {
    try {
      return catchUp.recordPlainPayments(ids);
    } catch (RuntimeException e) {
      LOG.warn("The journal cannot record a batch of payments, and tries each alone", e);
      return ids;
    }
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
