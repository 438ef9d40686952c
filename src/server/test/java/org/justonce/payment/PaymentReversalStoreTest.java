package org.justonce.payment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.justonce.order.MoneyFixture;

/** Tests the refunds and disputes that two providers on one account have reported. */
class PaymentReversalStoreTest extends MoneyFixture {

  @Test
  void aRefundMovesToAProviderThatHasADisputeWithItsId() {
    webhook("other", "refunded", null, "'providerRef':'tx','refundRef':'7','amountMinor':10");
    webhook(BANK, "disputed", null, "'providerRef':'tx','disputeRef':'7','amountMinor':20");

    shop.services.transactions.commit(
        () -> shop.services.reversalStore.moveToProvider("tx", "other", BANK));

    assertThat(shop.services.queryStrings("SELECT provider FROM money_back"))
        .containsExactly(BANK, BANK);
  }
}
