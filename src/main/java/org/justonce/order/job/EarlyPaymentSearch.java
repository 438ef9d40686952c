package org.justonce.order.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import org.justonce.application.job.JobSchedule;
import org.justonce.order.EarlyPayments;

/** The periodic job that applies the early payments which a placement has not seen. */
@ApplicationScoped
class EarlyPaymentSearch {

  void schedule(@Observes JobSchedule jobs, EarlyPayments payments) {
    jobs.forEach(
        Duration.ofSeconds(5),
        "Search for early payments",
        payments::findOrders,
        payments::applyTo);
  }
}
