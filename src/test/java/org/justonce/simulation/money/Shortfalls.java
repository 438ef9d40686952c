package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Supplier;
import org.justonce.business.TenantScope;
import org.justonce.payment.AmountRule;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.Reversal;
import org.justonce.simulation.money.OperatorCommands.CorrectionKind;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.TrueReversal;

/** Tells the truth which money had gone back before an operator gave its payment to an order. */
record Shortfalls(HistoryState state, Books books) {

  /** Runs an operator's command that may apply or move a payment under this rule. */
  void follow(AmountRule rule, Runnable command) {
    resultOf(
        rule,
        () -> {
          command.run();
          return null;
        });
  }

  <T> T resultOf(AmountRule rule, Supplier<T> command) {
    if (state.truth.reversals().isEmpty()) {
      return command.get();
    }
    List<PaymentView> before = books.payments(TenantScope.ALL);
    T result = command.get();
    for (PaymentView part : books.payments(TenantScope.ALL)) {
      if (part.orderId() != null
          && before.stream()
              .anyMatch(
                  old -> old.id().equals(part.id()) && !part.orderId().equals(old.orderId()))) {
        noteApplied(part, rule);
      }
    }
    return result;
  }

  private void noteApplied(PaymentView part, AmountRule rule) {
    Purpose order = books.purposeOf(part);
    List<String> refs =
        books.receiptOf(part).reversals().stream()
            .filter(each -> each.takesMoney() && each.shares().containsKey(part.id()))
            .map(Reversal::reference)
            .toList();
    List<TrueReversal> earlier =
        state.truth.reversals().stream().filter(each -> refs.contains(each.ref)).toList();
    if (earlier.isEmpty() || order == Purpose.NO_ORDER) {
      return;
    }
    for (TrueReversal reversal : earlier) {
      reversal.neverReached.add(order);
      reversal.partsAppliedAfter.add(part.id());
      reversal.appliedBeforeMinor.put(order, appliedBeforeMinor(part, reversal));
    }
    if (rule == AmountRule.ACCEPT_DIFFERENCE) {
      state.truth.forgivenMinor.merge(order, state.truth.debtMinor(order), Math::max);
      assertThat(Books.outstandingMinor(books.order(order)))
          .as("an accepted difference includes what has gone back")
          .isZero();
      state.occurred.add(CorrectionKind.WRITE_OFF_OF_RETURNED_MONEY);
    } else {
      state.occurred.add(CorrectionKind.RETURNED_MONEY_STAYS_DUE);
    }
  }

  /** What the reversal takes from the parts that this part's order had got before it. */
  private long appliedBeforeMinor(PaymentView part, TrueReversal reversal) {
    Receipt receipt = books.receiptOf(part);
    return receipt.reversals().stream()
        .filter(booked -> booked.reference().equals(reversal.ref))
        .flatMapToLong(
            booked ->
                receipt.parts().stream()
                    .filter(other -> part.orderId().equals(other.orderId()))
                    .filter(other -> !reversal.partsAppliedAfter.contains(other.id()))
                    .mapToLong(booked::shareOf))
        .sum();
  }
}
