package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.justonce.business.TenantScope;
import org.justonce.order.TestedOrders;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundResult;
import org.justonce.simulation.money.Truth.TruePayment;

/**
 * Requests every refund that uncorrected books seem to offer, and checks that no more is accepted
 * than the provider has left. Its transaction is rolled back, so the history goes on unchanged.
 */
final class RefundProbe {
  private static final class RollbackException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final HistoryState state;
  private final Books books;
  private final TestedOrders services;

  RefundProbe(HistoryState state, Books books) {
    this.state = state;
    this.books = books;
    services = state.shop.services;
  }

  void check(TruePayment payment) {
    if (!payment.isReportedByProvider) {
      return;
    }
    Map<PaymentView, Long> offers = new LinkedHashMap<>();
    books.partsOf(payment).forEach(part -> offers.put(part, books.leftMinor(part)));
    offers.values().removeIf(amount -> amount == 0);
    Map<String, Long> accepted = new LinkedHashMap<>();
    try {
      services.transactions.commit(
          () -> {
            offers.forEach((part, amount) -> accepted.put(part.id(), acceptedMinor(part, amount)));
            throw new RollbackException();
          });
    } catch (RollbackException e) {
      state.log("  refunds that would be accepted now: " + accepted);
    }
    assertThat(Truth.sum(accepted))
        .as("no more can be refunded than the provider has left")
        .isLessThanOrEqualTo(payment.refundableMinor());
  }

  private long acceptedMinor(PaymentView part, long amountMinor) {
    RefundResult result =
        part.orderId() == null
            ? services.ungated.refundUnapplied(part.id(), new Decision("ann", "probe"))
            : services.refunds.request(
                TenantScope.ALL,
                part.orderId(),
                new RefundOrder(
                    amountMinor, null, null, List.of(), part.id(), UngatedCommands.newKey()),
                Arrival.byApi());
    // The next request must read the database, as it would in a transaction of its own.
    services.transactions.entityManager.flush();
    services.transactions.entityManager.clear();
    return result instanceof RefundResult.Accepted accepted
        ? accepted.parts().stream().mapToLong(refund -> refund.view().amountMinor()).sum()
        : 0;
  }
}
