package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.business.TenantScope;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;
import org.justonce.sql.ListQuery;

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

  /** Returns those of the payment ids that the tenant owns. Transaction: required. */
  @Transactional
  public Set<String> ownPayments(TenantScope tenant, List<String> ids) {
    return Set.copyOf(
        tenant.isAll() || ids.isEmpty()
            ? ids
            : new ListQuery("SELECT id FROM payment")
                .and("id IN (?)", ids)
                .and(TenantTable.tenantOfPayment("payment") + " = ?", tenant.singleTenant())
                .rows(database, row -> row.getString(1), ids.size()));
  }

  /**
   * Whether the receipt's unassigned refunds and disputes are the tenant's. Transaction: required.
   */
  @Transactional
  public boolean ownsReceipt(TenantScope tenant, String id) {
    String sql = "SELECT " + TenantTable.tenantOfReceipt("r.id") + " FROM payment r WHERE r.id = ?";
    return tenant.isAll()
        || database
            .readWithoutWaiting(sql, row -> Optional.ofNullable(row.getString(1)), id)
            .contains(tenant.singleTenant());
  }
}
