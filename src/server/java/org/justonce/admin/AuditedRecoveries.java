package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.recovery.Recoveries;
import org.justonce.recovery.Recovery;
import org.justonce.security.AuditAction;
import org.justonce.sql.Identifiers;

/** Closes the record of a database restore or failover, and writes an audit entry. */
@ApplicationScoped
public class AuditedRecoveries {
  @Inject private Recoveries recoveries;
  @Inject private AuditLog auditLog;

  /**
   * Records that an operator has checked the recovery for lost data. A repeat changes nothing.
   *
   * <p>Transaction: required.
   *
   * @return the recovery after the change; empty if no recovery has this id
   */
  @Transactional
  public Optional<Recovery> markChecked(String id, Reason reason, String operator) {
    if (!Identifiers.isWellFormed(id)) {
      return Optional.empty();
    }
    if (recoveries.markChecked(id, operator)) {
      auditLog.record(operator, AuditAction.RECOVERY_CHECKED, id, reason.reason());
    }
    return recoveries.find(id);
  }
}
