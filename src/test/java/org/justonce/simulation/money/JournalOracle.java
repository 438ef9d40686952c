package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.justonce.accounting.journal.Accountant;
import org.justonce.accounting.journal.EntryKind;
import org.justonce.accounting.journal.JournalEntry;
import org.justonce.accounting.journal.Position;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.TruePayment;

/** Compares the journal's entries with the truth, at a stage at which the books are right. */
record JournalOracle(HistoryState state, Books books) {

  /** The references are those of the payments that somebody has reported. */
  void check(String stage, List<JournalEntry> entries, Set<String> bookedRefs) {
    Map<String, Long> journaled = new HashMap<>();
    Map<String, Long> atProvider = new HashMap<>();
    for (JournalEntry entry : entries) {
      Position position = entry.position();
      boolean isUnreported =
          state.truth.find(position.providerRef()).isPresent()
              && !bookedRefs.contains(position.providerRef());
      if (!isUnreported) {
        journaled.merge(
            position.provider() + " " + position.providerRef(), entry.amountMinor(), Long::sum);
      }
    }
    for (TruePayment payment : state.truth.payments) {
      if (bookedRefs.contains(payment.ref)) {
        long reversedMinor =
            payment.reversalsInEffect().stream().mapToLong(each -> Truth.sum(each.shares)).sum();
        atProvider.put(
            state.providerName() + " " + payment.ref, payment.amountMinor() - reversedMinor);
      }
    }
    journaled.values().removeIf(minor -> minor == 0);
    atProvider.values().removeIf(minor -> minor == 0);
    assertThat(journaled)
        .as("%s, the journal's sums are the provider's balances", stage)
        .isEqualTo(atProvider);
    state.orderIds.keySet().forEach(order -> checkOrder(stage, order, entries));
  }

  private void checkOrder(String stage, Purpose order, List<JournalEntry> entries) {
    List<JournalEntry> own =
        entries.stream()
            .filter(entry -> state.orderIds.get(order).equals(entry.position().orderId()))
            .toList();
    assertThat(List.of(EntryKind.PAYMENT, EntryKind.REFUND, EntryKind.DISPUTE, EntryKind.WRITE_OFF))
        .map(subject -> Accountant.sum(own, entry -> entry.position().subject() == subject))
        .as("%s, the journal has each order's payments, reversals and write-off", stage)
        .containsExactly(
            state.truth.paidMinor(order),
            -state.truth.refundedMinor(order),
            -state.truth.disputedMinor(order),
            books.order(order).writtenOffMinor());
    assertThat(own)
        .as("%s, an order's entries belong to its tenant", stage)
        .allMatch(entry -> state.tenantOf(order).includes(entry.position().tenant()));
  }
}
