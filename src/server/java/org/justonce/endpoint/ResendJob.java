package org.justonce.endpoint;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.jms.Destinations;
import org.justonce.messaging.jms.TransactedSender;
import org.justonce.node.job.JobSchedule;

/** The job that sends past events again on request, a page at a time. It runs on every node. */
@ApplicationScoped
public class ResendJob {

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** Limits the wait when the broker blocks because the topic is full. */
  private static final Duration SEND_TIMEOUT = Duration.ofSeconds(20);

  @Resource private ManagedScheduledExecutorService timer;
  @Inject private ResendService resends;

  void schedule(@Observes JobSchedule jobs) {
    jobs.every(INTERVAL, "Resend of events", this::processResends);
  }

  /** Processes all due resends. A failed one keeps its lease, so the next run skips it. */
  private void processResends() {
    while (!Thread.currentThread().isInterrupted()) {
      Resend resend = resends.claim().orElse(null);
      if (resend == null) {
        return;
      }
      PastEvents.Page page = resends.nextPage(resend);
      if (resend.endpointId() == null) {
        resends.tryAdvance(resend, page.cursor(), publish(resend, page));
      } else {
        resends.enqueuePage(resend, page);
      }
    }
  }

  /**
   * Publishes a page and returns the number of events sent. The duplicate detection id includes the
   * resend's id, so the broker accepts each event once more, even if a crash repeats the page.
   */
  private int publish(Resend resend, PastEvents.Page page) {
    List<WaitingEvent> events =
        page.events().stream()
            .filter(PastEvents.PastEvent::isSent)
            .map(PastEvents.PastEvent::event)
            .toList();
    Optional<String> topic = Destinations.configured().topic();
    if (events.isEmpty() || topic.isEmpty()) {
      return 0;
    }
    TransactedSender.Result<WaitingEvent> result =
        TransactedSender.configured()
            .sendWithin(
                SEND_TIMEOUT,
                timer,
                events,
                event -> event.to(topic.get(), event.id() + "-" + resend.id()));
    if (result.sent().size() < events.size()) {
      throw result.cause();
    }
    return events.size();
  }
}
