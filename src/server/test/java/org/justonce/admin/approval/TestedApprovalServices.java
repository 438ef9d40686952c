package org.justonce.admin.approval;

import java.util.List;
import java.util.Optional;
import org.justonce.admin.TestedAudit;
import org.justonce.fixture.Transactions;
import org.justonce.inquiry.Ownership;
import org.justonce.order.TestedOrders;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.reconcile.OnDemandLookups;
import org.justonce.security.ApprovalThresholds;

/** The approval services, wired to a test database without an application server. */
public record TestedApprovalServices(
    DualControl dualControl, Approvals approvals, ApprovalStore store, Transactions transactions) {

  /** Wires the services. Threshold and daily limit are values such as {@code 5 EUR}, or null. */
  public static TestedApprovalServices of(
      TestedOrders orderServices,
      PaymentProviders providers,
      OnDemandLookups providerLookups,
      String threshold,
      String dailyLimit) {
    Transactions transactions = orderServices.transactions;
    ApprovalStore store =
        transactions.proxyOf(ApprovalStore.class, new ApprovalStore(transactions.database));
    ApprovalGate gate =
        transactions.proxyOf(
            ApprovalGate.class,
            new ApprovalGate(
                new ApprovalThresholds(
                    Optional.ofNullable(threshold), Optional.ofNullable(dailyLimit)),
                new DailyLimitStore(transactions.database),
                store,
                TestedAudit.on(transactions),
                transactions.database,
                orderServices.queries,
                orderServices.paymentQueries));
    MoneyActions actions =
        new MoneyActions(
            orderServices.corrections,
            orderServices.orders,
            orderServices.captures,
            orderServices.refunds,
            orderServices.recordedRefunds,
            orderServices.recordedPayments,
            orderServices.paymentQueries,
            orderServices.unappliedRefunds,
            orderServices.resolutions,
            orderServices.splits);
    DualControl dualControl =
        transactions.proxyOf(
            DualControl.class,
            new DualControl(
                gate,
                actions,
                orderServices.paymentQueries,
                providers,
                providerLookups,
                transactions.proxyOf(Ownership.class, new Ownership(transactions.database))));
    return new TestedApprovalServices(
        dualControl,
        transactions.proxyOf(Approvals.class, new Approvals(store, actions, gate)),
        store,
        transactions);
  }

  /**
   * What counts towards the threshold before a further refund of the order or, without one, of the
   * payment.
   */
  public long earlierOutflowMinor(String orderId, String paymentId) {
    MoneyAtRisk risk = new MoneyAtRisk(true, orderId, null, paymentId, 1, 1, "EUR", List.of());
    return transactions.commit(
        () -> new EarlierDecisions(transactions.database).sumMinor(risk, ""));
  }
}
