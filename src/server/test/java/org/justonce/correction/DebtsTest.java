package org.justonce.correction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.order.ChangeResult;
import org.justonce.order.MoneyFixture;
import org.justonce.order.PlaceResult;
import org.justonce.order.TestedOrders;
import org.justonce.order.command.PlaceOrder;
import org.justonce.payment.AmountRule;
import org.justonce.payment.reversal.PaymentReversalFact.Change;

/** Tests debts without a payment: money that goes back early, and uncollectable invoices. */
class DebtsTest extends MoneyFixture {

  private String writeOffAsUncollectable(String order) {
    return correct(new Correction.WriteOff(order, true));
  }

  private String journaledWriteOff() {
    return shop.services
        .queryStrings("SELECT SUM(amount_minor) FROM journal_entry WHERE kind = 'WRITE_OFF'")
        .get(0);
  }

  @Test
  void aPartPaymentThatGoesBackIsDueAgain() {
    String order = invoice(50, true);
    transfer("tx", order, 30);
    report(Change.REFUNDED, "re", null, 30);
    transfer("card", order, 20);
    assertThat(books(order)).isEqualTo("OPEN paid 50 due 30 refunded 30");

    transfer("rest", order, 30);
    tryRefund(order, 10);
    sendRefunds();
    assertThat(books(order)).isEqualTo("PAID paid 80 refunded 40");
  }

  @Test
  void theOrderIsPaidIfThatRefundFails() {
    String order = invoice(50, true);
    transfer("tx", order, 30);
    report(Change.REFUNDED, "re", null, 30);
    transfer("card", order, 20);

    report(Change.REFUND_FAILED, "re", null, 30);

    assertThat(books(order)).isEqualTo("PAID paid 50");
  }

  @Test
  void aWriteOffOfMoneyThatWentBackOutlastsALaterRefund() {
    String order = invoice(50, true);
    transfer("tx", order, 30);
    report(Change.REFUNDED, "early", null, 10);
    correct(new Correction.WriteOff(order, false));

    report(Change.REFUNDED, "late", null, 5);

    assertThat(books(order)).isEqualTo("PAID paid 30 refunded 15 writtenOff 30");
  }

  @Test
  void anOrderThatAnOlderNodeHasRefundedIsRecalculatedBeforeItsNextPayment() {
    String order = invoice(50, true);
    transfer("tx", order, 30);
    report(Change.REFUNDED, "re", null, 30);
    shop.clock.database.execute("UPDATE customer_order SET lost_minor = 0, due_again_until = NULL");

    transfer("card", order, 20);

    assertThat(books(order)).isEqualTo("OPEN paid 50 due 30 refunded 30");
  }

  @Test
  void theUpgradeMakesAnOpenOrdersRefundDueAndLeavesAPaidOneAlone() throws IOException {
    String open = invoice(50, true);
    transfer("tx", open, 30);
    report(Change.REFUNDED, "re", null, 10);
    String paid = invoice(50);
    transfer("other", paid, 50);
    tryRefund(paid, 5);
    sendRefunds();
    shop.clock.database.execute("UPDATE customer_order SET lost_minor = 0, due_again_until = NULL");

    String migration = Files.readString(Path.of("sql/migration/V81__refunds_of_open_orders.sql"));
    shop.clock.database.execute(migration.replace(";", ""));

    assertThat(List.of(open, paid))
        .map(this::books)
        .containsExactly("OPEN paid 30 due 30 refunded 10", "PAID paid 50 refunded 5");
  }

  @Test
  void anUncollectableOrderIsWrittenOffWithoutBeingPaidAndKeepsItsUnitsAndReference() {
    String sku = shop.services.createProduct(5);
    PlaceOrder command = TestedOrders.placeOrderCommand(sku, 2, "INV-1", false);
    String order =
        ((PlaceResult.Placed) shop.services.orders.place(TestedOrders.TENANT, command))
            .order()
            .id();
    assertThat(correct(new Correction.WriteOff(order, false))).isEqualTo("order-state-conflict");

    assertThat(writeOffAsUncollectable(order)).isEqualTo("done");

    assertThat(writeOffAsUncollectable(order)).isEqualTo("repeated");
    assertThat(books(order)).isEqualTo("CANCELLED writtenOff 200");
    assertThat(journaledWriteOff()).isEqualTo("200");
    assertThat(shop.services.eventTypes(order)).containsExactly("order.placed", "order.cancelled");
    assertThat(shop.services.availableUnits(sku)).isEqualTo(3);
    assertThat(shop.services.orders.place(TestedOrders.TENANT, command))
        .isInstanceOf(PlaceResult.PlacedBefore.class);
  }

  @Test
  void anUncollectableOrdersWriteOffFollowsItsMoney() {
    String order = invoice(100, true);
    transfer("tx", order, 40);
    writeOffAsUncollectable(order);
    assertThat(books(order)).isEqualTo("CANCELLED paid 40 writtenOff 60");

    String late = transfer("late", order, 60);
    assertThat(tryApply(late, order, AmountRule.MUST_FIT)).isTrue();
    assertThat(books(order)).isEqualTo("CANCELLED paid 100");
    assertThat(journaledWriteOff()).isEqualTo("0");

    correct(new Correction.Move(late, null, AmountRule.MUST_FIT));
    report(Change.DISPUTE_LOST, "dp", null, 40);
    assertThat(books(order)).isEqualTo("CANCELLED paid 40 disputed 40 writtenOff 100");
    assertThat(journaledWriteOff()).isEqualTo("100");
    assertThat(shop.services.eventTypes(order)).doesNotContain("order.paid");
  }

  @Test
  void cancellingAnUncollectableOrderChangesNothingAndShowsItsPayments() {
    String order = invoice(100, true);
    transfer("tx", order, 40);
    writeOffAsUncollectable(order);

    ChangeResult.Changed result = (ChangeResult.Changed) shop.cancel(order);

    assertThat(result.isRepeat()).isTrue();
    assertThat(result.order().payments()).hasSize(1);
    assertThat(books(order)).isEqualTo("CANCELLED paid 40 writtenOff 60");
  }

  @Test
  void aCancelledOrderStillTakesNoPayment() {
    String order = invoice(100);
    shop.cancel(order);

    assertThat(writeOffAsUncollectable(order)).isEqualTo("order-state-conflict");
    assertThat(tryApply(transfer("tx", order, 100), order, AmountRule.ACCEPT_DIFFERENCE)).isFalse();
  }
}
