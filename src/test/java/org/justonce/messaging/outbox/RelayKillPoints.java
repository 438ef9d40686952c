package org.justonce.messaging.outbox;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.Collection;
import org.justonce.it.archive.campaign.KillPoint;
import org.justonce.messaging.WaitingEvent;

/** The claims of relays, with the points at which a relay can be told to end its server. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@ApplicationScoped
public class RelayKillPoints extends OutboxClaims {

  @Override
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public Claimed claim(String owner, Duration duration, String after, int limit) {
    Claimed claimed = super.claim(owner, duration, after, limit);
    if (!claimed.streams().isEmpty()) {
      KillPoint.RELAY_CLAIMING.pass();
    }
    return claimed;
  }

  @Override
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void markSent(Collection<WaitingEvent> events) {
    KillPoint.RELAY_AFTER_SENDING.pass();
    super.markSent(events);
    KillPoint.RELAY_MARKING.pass();
  }
}
