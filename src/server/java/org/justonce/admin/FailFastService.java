package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.justonce.idempotency.FailFastSwitch;

/** Sets the fail-fast switch and notes who has done so and why. */
@ApplicationScoped
public class FailFastService {

  @Inject private FailFastSwitch failFast;
  @Inject private AuditLog log;

  /**
   * Sets the switch for all nodes. Of rivals the last stands, and all are in the audit log.
   *
   * <p>Transaction: a new one.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store does not take it
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void set(SetFailFast command) {
    failFast.change(command.mode(), command.reason(), command.operator());
    log.record(command.operator(), command.action(), null, command.reason());
  }
}
