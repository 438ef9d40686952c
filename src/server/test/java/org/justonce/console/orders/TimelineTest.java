package org.justonce.console.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.order.AttemptOutcome;
import org.justonce.order.HistoryView;
import org.justonce.order.OrderStatus;
import org.justonce.payment.Door;

/** Tests how the console words the entries of an order's history. */
class TimelineTest {

  private static final Instant TIME = Instant.EPOCH;

  private static Timeline.Entry entry(
      String type, AttemptOutcome outcome, String actor, String note) {
    return Timeline.entry(
        new HistoryView(
            "", type, TIME, null, outcome, null, null, null, 2580L, "EUR", null, actor, note),
        OrderStatus.PAID);
  }

  @Test
  void aPaymentEntryShowsItsChannelAndOutcome() {
    HistoryView entry =
        new HistoryView(
            "",
            "payment-attempt",
            TIME,
            Door.CALLBACK,
            AttemptOutcome.UNAPPLIED,
            "amount-mismatch",
            "demo",
            "100%s",
            2580L,
            "EUR",
            null,
            null,
            null);

    assertThat(Timeline.entry(entry, OrderStatus.PAID))
        .isEqualTo(
            new Timeline.Entry(
                TIME,
                "Payment of €25.80 not applied",
                "another amount or currency is due · via webhook · demo · 100%s",
                null,
                null));
  }

  @Test
  void eachPaymentOutcomeHasItsOwnTextWithTheAmount() {
    assertThat(
            Stream.of(AttemptOutcome.values())
                .map(outcome -> entry("paid", outcome, null, null))
                .map(entry -> entry.title() + " " + entry.details()))
        .doesNotHaveDuplicates()
        .allMatch(text -> text.contains("€25.80"));
  }

  @Test
  void onlyADuplicateShowsWhichDeduplicationLayerStoppedIt() {
    assertThat(entry("payment-attempt", AttemptOutcome.ALREADY_PAID, null, null))
        .isEqualTo(
            new Timeline.Entry(
                TIME,
                "Duplicate payment ignored",
                "same payment reference · €25.80",
                "domain",
                null));
    assertThat(entry("payment-attempt", AttemptOutcome.REFUSED, null, null).layer()).isNull();
  }

  @Test
  void aPaymentForAnEndedOrderSaysHowThatEnded() {
    assertThat(
            Stream.of(OrderStatus.PAID, OrderStatus.CANCELLED, OrderStatus.EXPIRED, null)
                .map(status -> Timeline.describeReason("order-state-conflict", status)))
        .containsExactly(
            "the order was already paid",
            "the order was already cancelled",
            "the order was already expired",
            "the order was not awaiting payment");
  }

  @Test
  void anOperatorsEntryShowsTheirNameAndNote() {
    assertThat(entry("refund-requested", null, "night-shift", "too small"))
        .isEqualTo(
            new Timeline.Entry(
                TIME, "Refund of €25.80 requested", "by night-shift", null, "too small"));
  }

  @Test
  void anEntryOfAnUnknownTypeUsesTheTypeAsItsTitle() {
    assertThat(entry("fee-kept", null, null, null).title()).isEqualTo("Fee kept");
  }
}
