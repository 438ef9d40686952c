package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.justonce.messaging.EventParking;
import org.justonce.messaging.EventParking.Parking;
import org.justonce.messaging.EventParking.Retry;
import org.justonce.platform.Database;
import org.justonce.security.AuditAction;

/** Parks and retries events of the outbox, and notes who has done so and why. */
@ApplicationScoped
public class AuditedOutbox {

  @Inject private EventParking parking;
  @Inject private AuditLog log;
  @Inject private Database database;

  /**
   * As {@link EventParking#retry}; a retry that comes to something is noted.
   *
   * <p>Transaction: required; both are in it.
   */
  @Transactional
  public Retry retry(String id, Reason reason, String operator) {
    database.connect();
    Retry retry = parking.retry(id);
    if (retry.changed()) {
      log.record(operator, AuditAction.OUTBOX_EVENT_RETRIED, id, reason.reason());
    }
    return retry;
  }

  /**
   * As {@link EventParking#park}; a parking that changes something is noted.
   *
   * <p>Transaction: required; both are in it.
   */
  @Transactional
  public Parking park(String id, Reason reason, String operator) {
    database.connect();
    Parking result = parking.park(id);
    if (result == Parking.PARKED) {
      log.record(operator, AuditAction.OUTBOX_EVENT_PARKED, id, reason.reason());
    }
    return result;
  }
}
