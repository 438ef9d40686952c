package org.justonce.admin;

import org.justonce.platform.Transactions;

/** The audit log on the store harness. */
public final class TestedAudit {

  private TestedAudit() {}

  /** It joins its caller's transaction. */
  public static AuditLog on(Transactions container) {
    return new AuditLog(container.entityManager, container.database);
  }
}
