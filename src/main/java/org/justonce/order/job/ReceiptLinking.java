package org.justonce.order.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import org.justonce.application.job.JobSchedule;
import org.justonce.order.money.ReceiptLinker;
import org.justonce.platform.Log;

/**
 * The periodic job that links older money by id, and what nodes of 1.1.0 write during an upgrade.
 */
@ApplicationScoped
class ReceiptLinking {

  private static final Log LOG = Log.of(ReceiptLinking.class);
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final int BATCH_SIZE = 1000;

  void schedule(@Observes JobSchedule jobs, ReceiptLinker linker) {
    jobs.every(INTERVAL, "Linking of receipts", () -> linkBatch(linker));
  }

  private static void linkBatch(ReceiptLinker linker) {
    for (String paymentId : linker.findUnlinked(BATCH_SIZE)) {
      if (Thread.currentThread().isInterrupted()) {
        return;
      }
      try {
        linker.link(paymentId);
      } catch (RuntimeException e) {
        LOG.warn("The receipt of payment " + paymentId + " is not linked yet", e);
      }
    }
  }
}
