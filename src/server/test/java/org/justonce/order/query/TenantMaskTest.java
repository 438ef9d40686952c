package org.justonce.order.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.TenantScope;
import org.justonce.correction.Correction;
import org.justonce.order.HistoryView;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.security.CurrentCaller;

/** Tests what an operator of one tenant reads about money that also concerns another. */
class TenantMaskTest extends ReceiptFixture {

  /**
   * Returns a reader of the order's history and payments, and of all payments in list and detail.
   */
  private Supplier<String> allAbout(String order) {
    return () -> {
      List<PaymentView> listed =
          new PaymentList(database).oldestFirst(CurrentCaller.scope(), null, null, 9);
      List<HistoryView> history =
          services.queries.history(TenantScope.ALL, order, null, 99).orElseThrow();
      return List.of(
              listed,
              listed.stream().map(payment -> services.paymentQueries.find(payment.id())).toList(),
              history)
          .toString();
    };
  }

  @Test
  void theReasonForASplitIsWithheldFromBothTenants() {
    splitTransferOf(170, acmeOrder);

    assertThat(asOperatorOf("acme", allAbout(acmeOrder)))
        .contains(acmeOrder)
        .doesNotContain(globexOrder, DECISION.note());
    assertThat(asOperatorOf("globex", allAbout(globexOrder)))
        .contains(globexOrder)
        .doesNotContain(acmeOrder, DECISION.note());
    assertThat(asOperator(allAbout(acmeOrder))).contains(globexOrder, DECISION.note(), "Erika");
  }

  @Test
  void theReasonForAssigningARefundIsWithheld() {
    splitTransferOf(150);
    deliver("refunded", "unknown", 30);
    String refund = services.queryStrings("SELECT id FROM money_back").get(0);

    services.ungated.correct(
        new Correction.Assign(refund, Map.of(paymentWith("order_id", globexOrder), 30L)),
        new Decision("ann", "not of the other shop"));

    assertThat(asOperator(allAbout(globexOrder))).contains("not of the other shop");
    assertThat(asOperatorOf("globex", allAbout(globexOrder)))
        .doesNotContain("not of the other shop");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMovedPaymentNamesNeitherTenantsOrderToTheOther(boolean namesItsOrder) {
    deliver("settled", namesItsOrder ? acmeOrder : "unknown", 100);
    String payment = paymentWith("provider_ref", "tx");
    if (!namesItsOrder) {
      services.ungated.apply(payment, acmeOrder, null, false, DECISION);
    }
    Decision decision = new Decision("ann", "from %s to %s".formatted(acmeOrder, globexOrder));

    services.ungated.correct(
        new Correction.Move(payment, globexOrder, AmountRule.ACCEPT_DIFFERENCE), decision);

    assertThat(asOperatorOf("acme", allAbout(acmeOrder))).doesNotContain(globexOrder);
    assertThat(asOperatorOf("acme", () -> services.paymentQueries.ofOrder(acmeOrder, 9))).isEmpty();
    assertThat(asOperatorOf("globex", allAbout(globexOrder)))
        .contains(payment)
        .doesNotContain(acmeOrder, "Erika");

    services.ungated.correct(new Correction.Move(payment, null, AmountRule.MUST_FIT), decision);

    assertThat(asOperatorOf("globex", allAbout(globexOrder)))
        .contains(payment)
        .doesNotContain(acmeOrder, "Erika");
  }

  @Test
  void nothingIsWithheldOfMoneyThatStaysWithOneTenant() {
    asOperator(() -> database.execute("UPDATE customer_order SET tenant = 'acme'"));
    splitTransferOf(170, acmeOrder);

    assertThat(asOperatorOf("acme", allAbout(acmeOrder)))
        .isEqualTo(asOperator(allAbout(acmeOrder)));
  }
}
