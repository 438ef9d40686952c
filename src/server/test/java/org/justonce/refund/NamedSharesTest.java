package org.justonce.refund;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.AmountRule;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.reversal.PaymentReversalFact.Change;

/** Tests that a report about one order's share of a transfer leaves the other shares alone. */
class NamedSharesTest extends MoneyFixture {

  @ParameterizedTest
  @CsvSource({"REFUNDED, refunded 100", "DISPUTE_LOST, disputed 100 owed 100"})
  void aReversalOfAWholeShareLeavesASmallerRemainder(Change change, String expected) {
    String order = splitTransfer(170, 100, 50).get(0);

    report(change, "back", order, 100);

    assertThat(books(order)).isEqualTo("PAID paid 100 " + expected);
    assertThat(receipt().unallocatedMinor()).isEqualTo(20);
  }

  @Test
  void aRemainderThatCoversTheRefundGoesFirst() {
    String order = splitTransfer(200, 100).get(0);

    report(Change.REFUNDED, "back", order, 100);

    assertThat(books(order)).isEqualTo("PAID paid 100");
    assertThat(waitingAmounts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 10, 50", "1, 10, 40", "0, 150, 0"})
  void aPendingRefundHoldsAFurtherReportOnlyIfItMayBeOfThatMoney(
      int namedIndex, long refundMinor, long refundableMinor) {
    List<String> orders = List.of(invoice(100), invoice(50));
    transfer("tx", orders.get(0), 100);
    transfer("tx", orders.get(1), 50);

    report(Change.REFUND_PENDING, "back", orders.get(namedIndex), refundMinor);

    ReceiptPart further = receipt().parts().get(1);
    assertThat(receipt().refundableMinor(further)).isEqualTo(refundableMinor);
    assertThat(tryApply(further.id(), orders.get(1), AmountRule.MUST_FIT))
        .isEqualTo(refundableMinor == 50);
  }
}
