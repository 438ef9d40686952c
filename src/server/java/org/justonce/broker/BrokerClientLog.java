package org.justonce.broker;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Log;

/**
 * Condenses the log of Artemis' client, which reports an outage for each connection and attempt.
 * Its lines are not hidden, because only they name some causes, such as an untrusted certificate.
 */
@ApplicationScoped
class BrokerClientLog {

  private static final List<String> LOGGERS =
      List.of(
          "org.apache.activemq.artemis.core.client",
          "org.apache.activemq.artemis.ra.ActiveMQRALogger");

  void condense(@Observes JobSchedule jobs) {
    LOGGERS.forEach(Log::condense);
    jobs.onStop(() -> LOGGERS.forEach(Log::leaveNothingOut));
  }
}
