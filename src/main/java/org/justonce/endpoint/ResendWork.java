package org.justonce.endpoint;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.justonce.application.job.JobSchedule;
import org.justonce.messaging.Destinations;
import org.justonce.messaging.TransactedSender;
import org.justonce.messaging.WaitingEvent;

/** Works off the resends, a page of each in turn, on every node. */
@ApplicationScoped
public class ResendWork {

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** For a topic that is full. */
  private static final Duration LONGEST_SEND = Duration.ofSeconds(20);

  @Resource private ManagedScheduledExecutorService timer;
  @Inject private Resends resends;

  void schedule(@Observes JobSchedule jobs) {
    jobs.every(INTERVAL, "Resend of events", this::workOff);
  }

  /** A resend that fails keeps its claim, so the next run goes on with the others. */
  private void workOff() {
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
   * Returns how many were sent. The duplicate id names the resend: the broker lets each event pass
   * once more, and drops it when a page is repeated after a crash.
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
                LONGEST_SEND,
                timer,
                events,
                event -> event.to(topic.get(), event.id() + "-" + resend.id()));
    if (result.sent().size() < events.size()) {
      throw result.cause();
    }
    return events.size();
  }
}
