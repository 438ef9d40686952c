package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import org.justonce.node.job.JobSchedule;
import org.justonce.sql.StoredInstant;

/** The periodic job that ends the requests whose orders or payments have changed. */
@ApplicationScoped
class OutdatedApprovals {

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  /** Older requests are still checked when somebody approves them. */
  private static final int MAX_REQUESTS = 200;

  void schedule(@Observes JobSchedule jobs, ApprovalStore store, Approvals approvals) {
    jobs.forEach(
        INTERVAL,
        "Ending of outdated approval requests",
        () ->
            store.findWaitingBefore(StoredInstant.now().minus(INTERVAL), MAX_REQUESTS).stream()
                .map(Approval::id)
                .toList(),
        approvals::endIfOutdated);
  }
}
