package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.justonce.business.TenantScope;
import org.justonce.order.TestedOrders;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.simulation.money.Dimensions.Feed;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.TruePayment;
import org.justonce.simulation.money.Truth.TrueReversal;

/** A feed that repeats another provider's reports, and the operator who merges its payment. */
final class SecondProvider {
  private static final String NAME = "feed";
  private static final String REFERENCE = "feed-line";

  private static final Arrival ARRIVAL = new Arrival(Door.QUEUE, null, null);

  private final HistoryState state;
  private final Books books;
  private final OperatorCommands commands;
  private final RefundRequests refunds;
  private int begunRefunds;

  SecondProvider(
      HistoryState state, Books books, OperatorCommands commands, RefundRequests refunds) {
    this.state = state;
    this.books = books;
    this.commands = commands;
    this.refunds = refunds;
  }

  /** Returns false if the scenario has no feed, or the payment cannot be merged now. */
  boolean tryRepeatReports(TruePayment payment) {
    List<PaymentView> parts = state.scenario.has(Feed.NO_FEED) ? List.of() : books.partsOf(payment);
    if (parts.size() != 1
        || parts.get(0).status() != Payment.Status.APPLIED
        || !books.pendingRefunds().isEmpty()) {
      return false;
    }
    state.log("a second provider repeats the reports as " + REFERENCE);
    TestedOrders services = state.shop.services;

    services.orders.markPaid(TenantScope.ALL, money(payment.amountMinor()), ARRIVAL);
    for (TrueReversal reversal : payment.reversalsInEffect()) {
      report(changeOf(reversal), reversal.ref, Truth.sum(reversal.shares));
    }
    books.payments(TenantScope.ALL).stream()
        .filter(copy -> copy.providerRef().equals(REFERENCE))
        .forEach(copy -> commands.merge(copy, parts.get(0)));
    if (state.scenario.has(Feed.FEED_BEGINS_REFUND) && payment.refundableMinor() > 0) {
      beginAndFailRefund();
    }
    return true;
  }

  private void beginAndFailRefund() {
    String ref = "feed-refund-" + begunRefunds++;
    state.log("the second provider reports a refund of one cent as pending, and then as failed");
    report(Change.REFUND_PENDING, ref, 1);
    assertThat(refunds.request(Purpose.ORDER_A, state.truth.refundableMinor(Purpose.ORDER_A)))
        .as("a refund that is pending at either provider cannot be refunded again")
        .isFalse();
    report(Change.REFUND_FAILED, ref, 1);
  }

  private void report(Change change, String ref, long amountMinor) {
    TestedOrders services = state.shop.services;
    PaymentReversalFact report = new PaymentReversalFact(change, money(amountMinor), ref, null);
    services.transactions.commit(() -> services.reversals.record(report, ARRIVAL));
  }

  private static PaymentFact money(long amountMinor) {
    return new PaymentFact(NAME, REFERENCE, null, amountMinor, "EUR");
  }

  private static Change changeOf(TrueReversal reversal) {
    return switch (reversal.state) {
      case REFUNDED -> Change.REFUNDED;
      case DISPUTED -> Change.DISPUTED;
      case CHARGED_BACK -> Change.DISPUTE_LOST;
      case UNDONE -> throw new IllegalArgumentException(reversal.ref + " is undone");
    };
  }
}
