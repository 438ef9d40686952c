package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResult;
import org.justonce.order.value.Arrival;
import org.justonce.platform.Database;
import org.justonce.provider.PaymentProviders;

/** Settles orders by operators' word, and notes who has done so and why. */
@ApplicationScoped
public class AuditedOrders {

  private static final String ANY_TENANT = null;

  @Inject private OrderService orders;
  @Inject private PaymentProviders providers;
  @Inject private AuditLog log;
  @Inject private Database database;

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
}
