package org.justonce.accounting.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.accounting.journal.EntryKind.ALLOCATION;
import static org.justonce.accounting.journal.EntryKind.DISPUTE;
import static org.justonce.accounting.journal.EntryKind.PAYMENT;
import static org.justonce.accounting.journal.EntryKind.REFUND;
import static org.justonce.accounting.journal.EntryKind.REVERSAL;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ChangeTest {

  private final Position waiting = payment("bank", "tx", null);
  private final Position applied = payment("bank", "tx", "order");

  @Test
  void equalBalancesGiveNoChange() {
    assertThat(Change.between(Map.of(waiting, 0L, applied, 100L), Map.of(applied, 100L))).isEmpty();
  }

  @Test
  void onlyThePartOfADifferenceThatStaysUnderItsReferenceIsAnAllocation() {
    assertThat(Change.between(Map.of(waiting, 100L), Map.of(applied, 70L)))
        .containsExactly(
            new Change(ALLOCATION, waiting, -70),
            new Change(REVERSAL, waiting, -30),
            new Change(ALLOCATION, applied, 70));
  }

  @Test
  void moneyThatChangesItsProviderIsReversedAndReceived() {
    Position atOther = payment("card", "tx", "order");
    assertThat(Change.between(Map.of(applied, 100L), Map.of(atOther, 100L)))
        .containsExactly(new Change(REVERSAL, applied, -100), new Change(PAYMENT, atOther, 100));
  }

  @Test
  void aFailedRefundAndANewOneDoNotCancelEachOther() {
    Position failed = reversal(REFUND, "re-1");
    Position repeated = reversal(REFUND, "re-2");
    assertThat(Change.between(Map.of(failed, -20L), Map.of(repeated, -20L)))
        .containsExactly(new Change(REVERSAL, failed, 20), new Change(REFUND, repeated, -20));
  }

  @Test
  void aReportedRefundReplacesAnOperatorsNoteButADisputeDoesNot() {
    Position noted = reversal(REFUND, null);
    assertThat(Change.between(Map.of(noted, -20L), Map.of(reversal(REFUND, "re-1"), -20L)))
        .extracting(Change::kind)
        .containsExactly(ALLOCATION, ALLOCATION);
    assertThat(Change.between(Map.of(noted, -20L), Map.of(reversal(DISPUTE, "dp-1"), -20L)))
        .extracting(Change::kind)
        .containsExactly(REVERSAL, DISPUTE);
  }

  private static Position payment(String provider, String reference, String order) {
    return new Position(PAYMENT, "p", "EUR", provider, reference, null, "p", "acme", order, null);
  }

  private static Position reversal(EntryKind subject, String reference) {
    String source = reference == null ? "p" : reference;
    return new Position(subject, source, "EUR", "bank", "tx", reference, "p", "acme", null, null);
  }
}
