package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.correction.PaymentShare;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderView;
import org.justonce.payment.AmountRule;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.Reversal;
import org.justonce.simulation.money.Dimensions.Debt;
import org.justonce.simulation.money.Dimensions.Mistake;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.ReversalState;
import org.justonce.simulation.money.Truth.TruePayment;

/**
 * An operator who knows the truth, and corrects the books wherever they differ from it. A part is
 * one of the payments that the books show for the same money, such as a share of a split transfer.
 */
final class Bookkeeper {
  private static final int MAX_ALLOCATION_STEPS = 8;

  private final HistoryState state;
  private final Books books;
  private final OperatorCommands commands;
  private final ReversalAssignments assignments;

  Bookkeeper(HistoryState state, Books books, OperatorCommands commands) {
    this.state = state;
    this.books = books;
    this.commands = commands;
    assignments = new ReversalAssignments(books, commands);
  }

  void correctBooks() {
    state.truth.payments.stream()
        .filter(payment -> payment.isReportedByProvider && payment.amountMinor() > 0)
        .forEach(this::mergeDuplicates);
    state.truth.payments.stream()
        .filter(payment -> !payment.isReportedByProvider)
        .forEach(this::mergeRefundedClaims);
    books.payments(TenantScope.ALL).stream().filter(this::isFalseClaim).forEach(this::dismiss);
    state.truth.payments.stream().filter(payment -> payment.amountMinor() > 0).forEach(this::book);
  }

  /** Books the payment, with its refunds and disputes, on the orders for which it is meant. */
  void book(TruePayment payment) {
    enterIfMissing(payment);
    // Money cannot be moved while one of its refunds or disputes is unassigned.
    assignments.correctOne(payment, books.partsOf(payment));
    takeOffWrongOrders(payment);
    detachReturnedShares(payment);
    for (int step = 0; step < MAX_ALLOCATION_STEPS; step++) {
      List<PaymentView> parts = books.partsOf(payment);
      if (!assignments.correctOne(payment, parts) && !allocateOne(payment, parts)) {
        return;
      }
    }
  }

  private void enterIfMissing(TruePayment payment) {
    if (!payment.isReportedByProvider && books.partsOf(payment).isEmpty()) {
      payment.shares.keySet().stream()
          .filter(state.orderIds::containsKey)
          .forEach(
              order ->
                  commands.markPaid(
                      order, payment, ruleFor(order, payment.amountMinor(), payment)));
    }
  }

  /** Makes the mistake of giving money to order C, unless some of the payment has gone back. */
  void misallocate(TruePayment payment) {
    List<PaymentView> parts = books.partsOf(payment);
    if (parts.isEmpty() || !payment.reversals.isEmpty()) {
      return;
    }
    PaymentView part = parts.get(0);
    state.log("the operator errs");
    if (part.status() == Payment.Status.UNAPPLIED && payment.isReportedByProvider) {
      commands.split(
          part,
          List.of(
              new PaymentShare(
                  state.orderIds.get(Purpose.ORDER_C),
                  part.amountMinor() / 2,
                  AmountRule.PART_PAYMENT)));
    } else if (part.status() == Payment.Status.APPLIED) {
      commands.move(part, Purpose.ORDER_C, AmountRule.PART_PAYMENT);
    } else {
      commands.apply(part, Purpose.ORDER_C, AmountRule.PART_PAYMENT);
    }
    state.noteEffectOf(Mistake.class);
  }

  private void mergeDuplicates(TruePayment payment) {
    assignments.assignWaiting(payment);
    List<PaymentView> parts = books.partsOf(payment);
    if (Books.amountMinor(parts) > payment.amountMinor()) {
      parts.stream()
          .filter(part -> "payment-reference-used".equals(part.reason()))
          .findFirst()
          .ifPresent(duplicate -> commands.merge(duplicate, parts.get(0)));
    }
    for (PaymentView claim : books.payments(TenantScope.ALL)) {
      if (payment.aliases.contains(books.referenceOf(claim))) {
        // The part that pays no order, if there is one, is the money that the claim has
        // anticipated.
        books.partsOf(payment).stream()
            .max(Comparator.comparing(books::purposeOf))
            .ifPresent(reported -> commands.merge(claim, reported));
        assignments.assignWaiting(payment);
      }
    }
  }

  /** A claim under a wrong reference is not dismissed if the payment's refund is booked on it. */
  private void mergeRefundedClaims(TruePayment payment) {
    for (PaymentView claim : books.payments(TenantScope.ALL)) {
      if (payment.aliases.contains(books.referenceOf(claim))
          && books.leftMinor(claim) < claim.amountMinor()) {
        if (claim.status() == Payment.Status.APPLIED) {
          commands.unapply(claim);
        }
        enterIfMissing(payment);
        books.partsOf(payment).forEach(real -> commands.merge(claim, real));
      }
    }
  }

  /** Whether no such money exists, or its amount is wrong and no provider will correct it. */
  private boolean isFalseClaim(PaymentView part) {
    return state
        .truth
        .find(books.referenceOf(part))
        .map(
            payment ->
                payment.amountMinor() == 0
                    || (!payment.isReportedByProvider
                        && payment.amountMinor() != part.amountMinor()))
        .orElse(true);
  }

  private void dismiss(PaymentView claim) {
    if (claim.status() == Payment.Status.APPLIED) {
      commands.unapply(claim);
    }
    if (books.receiptOf(claim).isOnlyPartAndRefunded(claim.id())) {
      TruePayment real = state.truth.find(books.referenceOf(claim)).orElseThrow();
      commands.recordPayment(
          new PaymentFact(claim.provider(), real.ref, null, real.amountMinor(), "EUR"),
          state.dayOf(real));
    } else {
      commands.dismiss(claim);
    }
  }

  private void takeOffWrongOrders(TruePayment payment) {
    List<PaymentView> parts = books.partsOf(payment);
    for (PaymentView part : List.copyOf(parts)) {
      Purpose order = books.purposeOf(part);
      if (order != Purpose.NO_ORDER
          && books.bookedMinor(parts, order) > payment.shareMinor(order)) {
        orderWithRoomFor(part, missingShares(payment, parts))
            .ifPresentOrElse(
                target -> commands.move(part, target, ruleFor(target, part, payment)),
                () -> commands.unapply(part));
        parts = books.partsOf(payment);
      }
    }
  }

  /**
   * A share that went back in full before anybody booked it on its order has never paid that order.
   */
  void detachReturnedShares(TruePayment payment) {
    if (!payment.reversalsInEffect().isEmpty() && !payment.has(ReversalState.DISPUTED)) {
      missingShares(payment, books.partsOf(payment))
          .forEach(
              (order, amount) -> {
                if (payment.leftMinor(order) == 0) {
                  payment.detach(order, amount, reversalsOnNoOrder(payment));
                }
              });
    }
  }

  /** If a share went back in several refunds, the books say which of them was of which part. */
  private List<String> reversalsOnNoOrder(TruePayment payment) {
    return books.partsOf(payment).stream()
        .limit(1)
        .flatMap(part -> books.receiptOf(part).reversals().stream())
        .filter(reversal -> reversal.bookedOnOrders().isEmpty())
        .map(Reversal::reference)
        .toList();
  }

  /** The amounts of the payment that each order should have, and does not have in the books. */
  private Map<Purpose, Long> missingShares(TruePayment payment, List<PaymentView> parts) {
    Map<Purpose, Long> missing = new EnumMap<>(Purpose.class);
    state
        .orderIds
        .keySet()
        .forEach(
            order ->
                missing.put(order, payment.shareMinor(order) - books.bookedMinor(parts, order)));
    missing.values().removeIf(amount -> amount <= 0);
    return missing;
  }

  private static Optional<Purpose> orderWithRoomFor(PaymentView part, Map<Purpose, Long> missing) {
    return missing.keySet().stream()
        .filter(order -> missing.get(order) >= part.amountMinor())
        .min(Comparator.comparing(missing::get));
  }

  /** Applies or splits one unapplied part. Returns false if there is nothing to allocate. */
  private boolean allocateOne(TruePayment payment, List<PaymentView> parts) {
    Map<Purpose, Long> missing = missingShares(payment, parts);
    if (missing.isEmpty() || Books.unapplied(parts).isEmpty()) {
      return false;
    }
    PaymentView part = Books.unapplied(parts).get(0);
    orderWithRoomFor(part, missing)
        .ifPresentOrElse(
            order -> commands.apply(part, order, ruleFor(order, part, payment)),
            () -> split(payment, part, missing));
    return true;
  }

  private void split(TruePayment payment, PaymentView part, Map<Purpose, Long> missing) {
    List<PaymentShare> shares = new ArrayList<>();
    long left = books.leftMinor(part);
    assertThat(left).as("money that waits for an operator still exists").isPositive();
    for (Map.Entry<Purpose, Long> share : missing.entrySet()) {
      long amount = Math.min(left, share.getValue());
      if (amount > 0) {
        shares.add(
            new PaymentShare(
                state.orderIds.get(share.getKey()),
                amount,
                ruleFor(share.getKey(), amount, payment)));
      }
      left -= amount;
    }
    commands.split(part, shares);
  }

  /** An operator who gives up debts does so at once for an order's last part, if that is short. */
  private AmountRule ruleFor(Purpose order, PaymentView part, TruePayment payment) {
    boolean writesOff =
        state.scenario.get(Debt.class).isWrittenOff()
            && books.leftMinor(part) < part.amountMinor()
            && books.order(order).paidMinor() + part.amountMinor() == state.truth.paidMinor(order);
    return writesOff ? AmountRule.ACCEPT_DIFFERENCE : ruleFor(order, part.amountMinor(), payment);
  }

  private AmountRule ruleFor(Purpose purpose, long amountMinor, TruePayment payment) {
    OrderView order = books.order(purpose);
    if (amountMinor == Books.outstandingMinor(order) && payment.reversalsInEffect().isEmpty()) {
      return AmountRule.MUST_FIT;
    }
    if (!payment.settlesDebt && state.overpays(purpose, amountMinor)) {
      return AmountRule.ACCEPT_DIFFERENCE;
    }
    // An order is captured once, so less than its total settles it.
    return order.manualCapture() && order.status() != OrderStatus.PAID
        ? AmountRule.ACCEPT_DIFFERENCE
        : AmountRule.PART_PAYMENT;
  }
}
