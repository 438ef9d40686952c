package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.administration.IdempotencyRecords;
import org.justonce.idempotency.administration.IdempotencyRecords.Expiry;
import org.justonce.idempotency.administration.IdempotencyRecords.Release;
import org.justonce.security.AuditAction;

/** Changes records and notes who has done so and why. */
@ApplicationScoped
public class AuditedRecords {

  @Inject private IdempotencyRecords records;
  @Inject private AuditLog log;

  /**
   * As {@link IdempotencyRecords#release}; a release that changes something is noted.
   *
   * <p>Transaction: required; both are in it.
   */
  @Transactional
  public Release release(RecordId id, ReleaseRecord command, String operator) {
    Release outcome = records.release(id, command.owner());
    if (outcome == Release.RELEASED) {
      log.record(operator, AuditAction.KEY_RELEASED, target(id), command.reason());
    }
    return outcome;
  }

  /**
   * As {@link IdempotencyRecords#expire}; an expiry that changes something is noted.
   *
   * <p>Transaction: required; both are in it.
   */
  @Transactional
  public Expiry expire(RecordId id, Reason reason, String operator) {
    Expiry outcome = records.expire(id);
    if (outcome == Expiry.EXPIRED) {
      log.record(operator, AuditAction.RECORD_EXPIRED, target(id), reason.reason());
    }
    return outcome;
  }

  private static String target(RecordId id) {
    return id.tenant() + " " + id.key();
  }
}
