package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.justonce.application.TenantScope;
import org.justonce.order.ownership.TenantTable;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;

/** Checks whether a row belongs to the tenant to which an operator is restricted. */
@ApplicationScoped
public class Ownership {
  private Database database;

  /** For the container. */
  public Ownership() {}

  @Inject
  public Ownership(Database database) {
    this.database = database;
  }

  /** Whether the tenant owns the row; always true for all tenants. Transaction: required. */
  @Transactional
  public boolean owns(TenantScope tenant, TenantTable kind, String id) {
    if (tenant.isAll()) {
      return true;
    }
    String storedId = Identifiers.inSmallLetters(id);
    return Identifiers.isWellFormed(storedId)
        && kind.conditions().stream()
            .map(
                condition ->
                    "SELECT id FROM %s WHERE id = ? AND %s%s"
                        .formatted(kind.table(), condition, database.withoutWaiting()))
            .anyMatch(
                sql ->
                    !database
                        .read(sql, row -> true, storedId, tenant.only().orElseThrow())
                        .isEmpty());
  }
}
