package org.justonce.order.event;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.sql.Identifiers;

/** Pins the derivation of event ids, because subscribers have stored them for deduplication. */
class EventIdsTest {
  private static final String ORDER = "01a22e55-cd0a-7052-ae46-43b9dbbc2648";

  @Test
  void theEventIdsOfAPaymentAndARefundNeverChange() {
    PaymentFact payment = new PaymentFact("demo", "pay-1", ORDER, 400, "EUR");
    PaymentReversalFact refund =
        new PaymentReversalFact(PaymentReversalFact.Change.REFUNDED, payment, "re-1", null);
    assertThat(EventIds.of(ORDER, "order.paid")).isEqualTo("01a22e55-cd0a-71bd-859e-21833b986f12");
    assertThat(EventIds.of(ORDER, "order.refunded", refund, 0))
        .isEqualTo("01a22e55-cd0a-74fc-8482-40837a6ee937")
        .isEqualTo(EventIds.of(ORDER, "order.refunded", refund.withRefundId("ours"), 0));
  }

  @Test
  void theIdsOfAllEventTypesAreWellFormedAndSortByType() {
    assertThat(WebhookEventQueue.TYPES.stream().map(type -> EventIds.of(ORDER, type)).toList())
        .allMatch(Identifiers::isWellFormed)
        .isSorted();
  }
}
