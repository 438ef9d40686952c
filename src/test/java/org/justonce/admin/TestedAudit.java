package org.justonce.admin;

import org.justonce.order.TestedOrders;
import org.justonce.provider.PaymentProviders;

/** The audited services on the store harness; all join their caller's transaction. */
public record TestedAudit(AuditLog log, AuditedOrders orders, AuditedResolutions resolutions) {
  public static TestedAudit of(TestedOrders shop) {
    AuditLog log = new AuditLog(shop.transactions.entityManager, shop.transactions.database);
    return new TestedAudit(
        log,
        new AuditedOrders(
            shop.refunds, shop.orders, new PaymentProviders(), log, shop.transactions.database),
        new AuditedResolutions(
            shop.resolutions, shop.unapplied, shop.paymentQueries, new PaymentProviders(), log));
  }
}
