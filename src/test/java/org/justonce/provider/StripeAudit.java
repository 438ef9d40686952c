package org.justonce.provider;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Locale;
import org.justonce.stripe.StripeLedger;

/** Compares the books with Stripe's ledger, to the cent. */
record StripeAudit(StripeShop shop) {

  /** With the sessions whose links customers have. */
  void check(List<String> links) {
    StripeLedger stripe = shop.stripe;
    assertThat(
            stripe.all("refund").stream()
                .filter(one -> one.getJsonObject("metadata").containsKey("orderId"))
                .map(one -> one.getString("payment_intent") + " " + one.getInt("amount")))
        .as("refunds that the shop has asked for, each with an amount of its own")
        .doesNotHaveDuplicates();
    assertThat(rows("provider_ref, amount_minor", "payment"))
        .as("payments")
        .containsExactlyInAnyOrderElementsOf(amounts("payment_intent", "succeeded"));
    assertThat(rows("back_ref, amount_minor", "money_back WHERE state = 'DONE'"))
        .as("refunds")
        .containsExactlyInAnyOrderElementsOf(amounts("refund", "succeeded"));
    assertThat(rows("back_ref", "money_back WHERE kind = 'DISPUTE'"))
        .as("disputes")
        .hasSameSizeAs(stripe.all("dispute"));
    stripe
        .all("payment_intent", "status", "succeeded")
        .forEach(intent -> checkPayment(intent.getString("id")));
    shop.books.refunds.list(null, null, null, 1000).forEach(refund -> checkRefund(refund.json()));
    for (String link : links) {
      if (stripe.isOpen(link)) {
        assertThat(
                shop.books
                    .order(stripe.get(link).getString("client_reference_id"))
                    .getInt("dueMinor"))
            .as("due of the order whose page %s is open", link)
            .isPositive();
      }
    }
    assertThat(shop.accounts.of("stripe").failure()).isNull();
  }

  private void checkPayment(String intent) {
    StripeLedger stripe = shop.stripe;
    String ofIt = "provider_ref = '" + intent + "'";
    assertThat(
            rows(
                "COALESCE(SUM(amount_minor), 0)",
                "money_back WHERE state IN ('OPEN', 'LOST') AND " + ofIt))
        .as("disputed of %s", intent)
        .containsExactly(String.valueOf(stripe.disputed(intent)));
    assertThat(
            rows(
                "o.status, refunded_minor, disputed_minor",
                "customer_order o JOIN payment p ON p.order_id = o.id WHERE " + ofIt))
        .as("the order of %s", intent)
        .isSubsetOf("PAID " + stripe.refunded(intent, "succeeded") + " " + stripe.disputed(intent));
  }

  private void checkRefund(JsonObject refund) {
    List<String> there =
        shop.stripe.all("refund").stream()
            .filter(one -> refund.get("id").equals(one.getJsonObject("metadata").get("refundId")))
            .map(one -> one.getString("status"))
            .toList();
    String here = refund.getString("status").replace("DONE", "succeeded").toLowerCase(Locale.ROOT);
    if (there.isEmpty()) {
      assertThat(here).as("%s, which Stripe lacks", refund).isNotEqualTo("succeeded");
    } else {
      assertThat(there).as("%s at Stripe", refund).containsExactly(here);
    }
  }

  private List<String> amounts(String kind, String status) {
    return shop.stripe.all(kind, "status", status).stream()
        .map(one -> one.getString("id") + " " + one.getInt("amount"))
        .toList();
  }

  private List<String> rows(String columns, String from) {
    return shop.books.strings("SELECT concat_ws(' ', " + columns + ") FROM " + from);
  }
}
