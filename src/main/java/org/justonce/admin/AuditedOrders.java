package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResult;
import org.justonce.order.RefundResult;
import org.justonce.order.RefundService;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.Decision;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.provider.PaymentProviders;
import org.justonce.security.AuditAction;

/** Settles and refunds orders by operators' word, and notes who has done so and why. */
@ApplicationScoped
public class AuditedOrders {

  private static final String ANY_TENANT = null;

  private RefundService refunds;
  private OrderService orders;
  private PaymentProviders providers;
  private AuditLog log;
  private Database database;

  /** For the container. */
  public AuditedOrders() {}

  @Inject
  AuditedOrders(
      RefundService refunds,
      OrderService orders,
      PaymentProviders providers,
      AuditLog log,
      Database database) {
    this.refunds = refunds;
    this.orders = orders;
    this.providers = providers;
    this.log = log;
    this.database = database;
  }

  /**
   * As {@link OrderService#markPaid}, for an order of any tenant and with the same checks in the
   * same order; a payment that settles the order is noted. Whatever comes of it stands in the
   * order's history. Of rivals, whichever door they come through, one settles the order.
   *
   * <p>Transaction: required; all is in it.
   */
  @Transactional
  public PaymentResult markPaid(MarkOrderPaid command) {
    providers.checkReference(command.fact().provider(), command.fact().providerRef());
    database.connect();
    PaymentResult result =
        orders.markPaid(ANY_TENANT, command.fact(), Arrival.byOperator(command.decision()));
    if (result instanceof PaymentResult.Applied applied) {
      log.record(
          command.decision().operator(),
          AuditAction.ORDER_MARKED_PAID,
          applied.order().orElseThrow().id(),
          command.decision().note());
    }
    return result;
  }

  /**
   * As {@link RefundService#ask}, for an order of any tenant; a new refund is noted. Transaction:
   * required.
   */
  @Transactional
  public RefundResult refund(String orderId, AskRefund command, String operator) {
    RefundResult result =
        refunds.ask(
            ANY_TENANT,
            orderId,
            command,
            Arrival.byOperator(new Decision(operator, command.reason())));
    if (result instanceof RefundResult.Asked) {
      log.record(
          operator,
          AuditAction.ORDER_REFUNDED,
          Identifiers.inSmallLetters(orderId),
          command.reason());
    }
    return result;
  }
}
