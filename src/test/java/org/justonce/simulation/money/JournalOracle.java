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
import org.justonce.accounting.journal.StatementFigure;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.TenantScope;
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
      boolean isOutside =
          HouseBank.NAME.equals(position.provider())
              || Errands.OLDER_PAYMENT.equals(position.providerRef());
      if (isOutside) {
        journaled.merge(position.provider(), entry.amountMinor(), Long::sum);
      } else if (!isUnreported) {
        journaled.merge(
            position.provider() + " " + position.providerRef(), entry.amountMinor(), Long::sum);
      }
    }
    for (TruePayment payment : state.truth.payments) {
      if (bookedRefs.contains(payment.ref)) {
        long reversedMinor =
            payment.reversalsInEffect().stream()
                .filter(each -> !each.isByBank)
                .mapToLong(each -> Truth.sum(each.shares))
                .sum();
        atProvider.put(
            state.providerName() + " " + payment.ref, payment.amountMinor() - reversedMinor);
      }
    }
    state.truth.outsideMovements.forEach(
        each -> atProvider.merge(each.provider(), each.amountMinor(), Long::sum));
    journaled.values().removeIf(minor -> minor == 0);
    atProvider.values().removeIf(minor -> minor == 0);
    assertThat(journaled)
        .as("%s, the journal's sums are the provider's balances", stage)
        .isEqualTo(atProvider);
    state.orderIds.keySet().forEach(order -> checkOrder(stage, order, entries));
  }

  /** Checks what a bookkeeper gets for last month by value date, and what its statement says. */
  void checkLastMonth(List<JournalEntry> entries, Set<String> bookedRefs) {
    Map<String, Long> moved = new HashMap<>(state.movedLastMonth);
    if (state.latePayment != null && bookedRefs.contains(state.latePayment.ref)) {
      moved.merge(state.providerName(), state.latePayment.amountMinor(), Long::sum);
    }
    Map<String, Long> booked = new HashMap<>();
    entries.stream()
        .filter(entry -> HistoryState.LAST_MONTH.equals(entry.valueDate()))
        .forEach(
            entry -> booked.merge(entry.position().provider(), entry.amountMinor(), Long::sum));
    booked.values().removeIf(minor -> minor == 0);
    moved.values().removeIf(minor -> minor == 0);
    assertThat(booked).as("by value date, a month has the money that moved in it").isEqualTo(moved);

    ReportPeriod month =
        new ReportPeriod(
            HistoryState.LAST_MONTH.withDayOfMonth(1),
            HistoryState.LAST_MONTH.plusDays(1),
            TenantScope.ALL);
    assertThat(
            state.shop.services.journal.statements(month).stream()
                .mapToLong(each -> each.total(StatementFigure.NET_BY_VALUE_DATE).longValue())
                .sum())
        .as("a month's statement has what was booked for it later")
        .isEqualTo(Truth.sum(moved));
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
