package org.justonce.admin;

import org.justonce.fixture.Transactions;

/** Creates an {@link AuditLog} on a test database. */
public final class TestedAudit {

  private TestedAudit() {}

  /** Returns a log that joins its caller's transaction. */
  public static AuditLog on(Transactions transactions) {
    return new AuditLog(transactions.entityManager, transactions.database);
  }
}
