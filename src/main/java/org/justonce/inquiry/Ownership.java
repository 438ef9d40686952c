package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.justonce.application.TenantScope;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;

/** Tells what an operator may see who is bound to a tenant. */
@ApplicationScoped
public class Ownership {
  private Database database;

  /** For the container. */
  public Ownership() {}

  @Inject
  public Ownership(Database database) {
    this.database = database;
  }

  /** Whether the scope has such a row; that of all tenants has any. Transaction: required. */
  @Transactional
  public boolean has(TenantScope tenant, Owned kind, String id) {
    if (tenant.isAll()) {
      return true;
    }
    String stored = Identifiers.inSmallLetters(id);
    return Identifiers.isWellFormed(stored)
        && kind.conditions().stream()
            .map(
                condition ->
                    "SELECT id FROM %s WHERE id = ? AND %s%s"
                        .formatted(kind.table(), condition, database.withoutWaiting()))
            .anyMatch(
                sql ->
                    !database
                        .read(new SqlQuery<>(sql, row -> true), stored, tenant.only().orElseThrow())
                        .isEmpty());
  }
}
