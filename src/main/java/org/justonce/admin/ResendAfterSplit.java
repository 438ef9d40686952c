package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import org.justonce.broker.EventsInDoubt;
import org.justonce.endpoint.EventChoice;
import org.justonce.endpoint.Resend;
import org.justonce.endpoint.Resends;
import org.justonce.platform.Log;

/** Resends the events that may have been lost during a split brain of the message brokers. */
@ApplicationScoped
class ResendAfterSplit {

  private static final Log LOG = Log.of(ResendAfterSplit.class);

  @Inject private Resends resends;

  void resend(@Observes EventsInDoubt events) {
    Resend resend = resends.resendToTopic(new EventChoice(null, events.from(), null));
    LOG.warn(
        "The brokers were split, so the events since %s are sent again, as resend %s"
            .formatted(events.from(), resend.id()));
  }
}
