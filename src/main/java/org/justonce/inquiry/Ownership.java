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

  /** Whether the tenant owns the row; true if the scope is unrestricted. Transaction: required. */
  @Transactional
  public boolean owns(TenantScope tenant, TenantTable table, String id) {
    if (tenant.isAll()) {
      return true;
    }
    String storedId = Identifiers.inSmallLetters(id);
    return Identifiers.isWellFormed(storedId)
        && table.ownershipConditions().stream()
            .map(
                condition ->
                    "SELECT id FROM %s WHERE id = ? AND %s%s"
                        .formatted(table.table(), condition, database.withoutWaiting()))
            .anyMatch(
                sql ->
                    !database
                        .read(sql, row -> true, storedId, tenant.singleTenant().orElseThrow())
                        .isEmpty());
  }
}
