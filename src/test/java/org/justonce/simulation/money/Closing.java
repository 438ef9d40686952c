package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderView;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.simulation.money.Dimensions.Debt;
import org.justonce.simulation.money.Dimensions.Incident;
import org.justonce.simulation.money.Dimensions.Payout;
import org.justonce.simulation.money.Dimensions.Restore;
import org.justonce.simulation.money.Dimensions.SecondIncident;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.ReversalState;
import org.justonce.simulation.money.Truth.TruePayment;

/** Ends a history whose books are right: all debts are settled, and then all money is refunded. */
final class Closing {
  private final HistoryState state;
  private final Truth truth;
  private final Books books;
  private final OperatorCommands commands;
  private final Bookkeeper bookkeeper;
  private final Checkout checkout;
  private final RefundRequests refunds;

  Closing(
      HistoryState state,
      Books books,
      OperatorCommands commands,
      Bookkeeper bookkeeper,
      Checkout checkout,
      RefundRequests refunds) {
    this.state = state;
    this.books = books;
    this.commands = commands;
    this.bookkeeper = bookkeeper;
    this.checkout = checkout;
    this.refunds = refunds;
    truth = state.truth;
  }

  /** Returns whether there was a debt. Order C takes part only if a mistake has made it paid. */
  boolean settleDebts() {
    List<Purpose> debtors =
        state.orderIds.keySet().stream()
            .filter(order -> truth.debtMinor(order) > 0)
            .filter(order -> order != Purpose.ORDER_C || books.isPaid(order))
            .toList();
    for (Purpose order : debtors) {
      if (state.scenario.get(Debt.class).isWrittenOff()) {
        giveUp(order);
      }
      if (state.scenario.get(Debt.class).isCollected()) {
        // The customer first pays what was never paid, and only then what was charged back.
        collect(order, truth.debtMinor(order) - truth.chargedBackMinor(order));
        collect(order, truth.debtMinor(order));
      }
      state.noteEffectOf(Debt.class);
    }
    return !debtors.isEmpty();
  }

  private void giveUp(Purpose order) {
    // A plain write-off would make the order paid without any money.
    boolean lacksAllMoney = truth.debtMinor(order) == order.totalMinor;
    if (!books.isPaid(order) && (lacksAllMoney || state.scenario.has(Debt.UNCOLLECTABLE))) {
      commands.endAsUncollectable(order);
      truth.uncollectableOrders.add(order);
      truth.forgivenMinor.put(order, order.totalMinor);
      assertThat(books.order(order).writtenOffMinor())
          .as("an uncollectable debt is written off")
          .isEqualTo(truth.debtMinor(order));
      return;
    }
    if (Books.outstandingMinor(books.order(order)) > 0) {
      commands.writeOff(order);
    }
    truth.forgivenMinor.put(order, truth.debtMinor(order));
    OrderView after = books.order(order);
    assertThat(after.writtenOffMinor())
        .as("a write-off covers the debt")
        .isEqualTo(truth.debtMinor(order));
    assertThat(after.status()).as("a write-off settles its order").isEqualTo(OrderStatus.PAID);
  }

  private void collect(Purpose order, long amountMinor) {
    if (amountMinor > 0) {
      boolean wasPaid = books.isPaid(order);
      TruePayment payment =
          checkout.transfer(order, amountMinor, !state.scenario.has(Debt.MARKED_AS_PAID));
      payment.settlesDebt = true;
      bookkeeper.book(payment);
      assertThat(books.isPaid(order))
          .as("an order becomes paid just when its debt is covered")
          .isEqualTo(
              wasPaid
                  || (truth.debtMinor(order) == 0 && !truth.uncollectableOrders.contains(order)));
    }
  }

  /** Leaves the payment's money to the operator, unless a dispute holds it. */
  void takeOffOrders(TruePayment payment) {
    for (PaymentView part : books.partsOf(payment)) {
      Purpose order = books.purposeOf(part);
      if (order != Purpose.NO_ORDER && !payment.has(ReversalState.DISPUTED)) {
        commands.unapply(part);
        payment.detach(order, part.amountMinor());
        state.occurred.add(Payout.OPERATOR_REFUNDS);
      }
    }
  }

  void refundEverything() {
    for (Purpose order : state.orderIds.keySet()) {
      long left = truth.refundableMinor(order);
      assertThat(refunds.request(order, left + 1))
          .as("one cent more than is left cannot be refunded")
          .isFalse();
      if (left > 0) {
        assertThat(refunds.request(order, left)).as("all that is left can be refunded").isTrue();
      }
    }
    refundUnappliedAndSend();
    boolean hasFailedLate =
        state.scenario.has(Incident.REFUND_HERE_FAILS_LATE)
            || state.scenario.has(SecondIncident.THEN_UNDONE);
    if (hasFailedLate && !state.scenario.has(Restore.NO_RESTORE)) {
      // An operator's first request after a restore repeats the lost one, and so shows its failure.
      refundUnappliedAndSend();
    }
    for (TruePayment payment : truth.payments) {
      if (!books.partsOf(payment).isEmpty()) {
        assertThat(payment.refundableMinor()).as("accepted refunds reach the customer").isZero();
      }
    }
  }

  private void refundUnappliedAndSend() {
    truth.payments.stream()
        .filter(payment -> payment.refundableMinor(Purpose.NO_ORDER) > 0)
        .forEach(refunds::requestForUnapplied);
    refunds.send();
    refunds.endPendingRefunds();
  }
}
