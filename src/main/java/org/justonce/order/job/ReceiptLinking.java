package org.justonce.order.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import org.justonce.application.job.JobSchedule;
import org.justonce.order.money.ReceiptLinker;

/**
 * The periodic job that links older money by id, and what nodes of 1.1.0 write during an upgrade.
 */
@ApplicationScoped
class ReceiptLinking {

  private static final int BATCH_SIZE = 1000;

  void schedule(@Observes JobSchedule jobs, ReceiptLinker linker) {
    jobs.forEach(
        Duration.ofSeconds(30),
        "Linking of receipts",
        () -> linker.findUnlinked(BATCH_SIZE),
        linker::link);
  }
}
