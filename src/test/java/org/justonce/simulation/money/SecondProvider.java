package org.justonce.simulation.money;

import java.util.List;
import org.justonce.application.TenantScope;
import org.justonce.order.Payment;
import org.justonce.order.PaymentView;
import org.justonce.order.TestedOrders;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PaymentReversalFact.Change;
import org.justonce.simulation.money.Dimensions.Feed;
import org.justonce.simulation.money.Truth.TruePayment;
import org.justonce.simulation.money.Truth.TrueReversal;

/** A feed that repeats another provider's reports, and the operator who merges its payment. */
final class SecondProvider {
  private static final String NAME = "feed";
  private static final String REFERENCE = "feed-line";

  private final HistoryState state;
  private final Books books;
  private final OperatorCommands commands;

  SecondProvider(HistoryState state, Books books, OperatorCommands commands) {
    this.state = state;
    this.books = books;
    this.commands = commands;
  }

  /** Returns false if the scenario has no feed, or the payment cannot be merged now. */
  boolean tryRepeatReports(TruePayment payment) {
    List<PaymentView> parts =
        state.scenario.has(Feed.FEED_REPEATS_REPORTS) ? books.partsOf(payment) : List.of();
    if (parts.size() != 1
        || parts.get(0).status() != Payment.Status.APPLIED
        || !books.pendingRefunds().isEmpty()) {
      return false;
    }
    state.log("a second provider repeats the reports as " + REFERENCE);
    TestedOrders services = state.shop.services;
    Arrival arrival = new Arrival(Door.QUEUE, null, null);
    services.orders.markPaid(TenantScope.ALL, money(payment.amountMinor()), arrival);
    for (TrueReversal reversal : payment.reversalsInEffect()) {
      PaymentReversalFact report =
          new PaymentReversalFact(
              changeOf(reversal), money(Truth.sum(reversal.shares)), reversal.ref, null);
      services.transactions.commit(() -> services.reversals.record(report, arrival));
    }
    books.payments(TenantScope.ALL).stream()
        .filter(copy -> copy.providerRef().equals(REFERENCE))
        .forEach(copy -> commands.merge(copy, parts.get(0)));
    return true;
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
