package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import org.justonce.broker.EventsInDoubt;
import org.justonce.endpoint.EventSelection;
import org.justonce.endpoint.Resend;
import org.justonce.endpoint.ResendService;
import org.justonce.platform.Log;

/** Resends the events that may have been lost during a split brain of the message brokers. */
@ApplicationScoped
class ResendAfterSplit {

  private static final Log LOG = Log.of(ResendAfterSplit.class);

  @Inject private ResendService resends;

  void resend(@Observes EventsInDoubt events) {
    Resend resend = resends.resendToTopic(new EventSelection(null, events.from(), null));
    LOG.warn(
        "The brokers were split, so the events since %s are sent again, as resend %s"
            .formatted(events.from(), resend.id()));
  }
}
