package org.justonce.simulation;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.provider.generic.GenericAccount.Refund;
import org.justonce.provider.reconcile.TestedShop;

/** A uniform view of the payments and refunds that really exist at the simulated providers. */
record ProviderLedgers(TestedShop shop) {

  /** A payment with the provider's reference, and its order id (null for another application). */
  record ReceivedPayment(String ref, String order, long amount) {}

  List<ReceivedPayment> payments() {
    return Stream.concat(
            shop.stripe.all("payment_intent", "status", "succeeded").stream()
                .map(ProviderLedgers::toPayment),
            shop.genericAccounts.values().stream()
                .flatMap(account -> account.payments.stream())
                .map(entry -> new ReceivedPayment(entry.ref(), entry.order(), entry.amount())))
        .toList();
  }

  static ReceivedPayment toPayment(JsonObject intent) {
    String order = intent.getJsonObject("metadata").getString("orderId", "WEB");
    return new ReceivedPayment(
        intent.getString("id"),
        order.startsWith("WEB") ? null : order,
        intent.getInt("amount_received"));
  }

  List<Refund> refunds() {
    return Stream.concat(
            shop.stripe.all("refund").stream()
                .filter(entry -> !shop.stripe.holds.isRelease(entry.getString("id")))
                .map(
                    entry ->
                        new Refund(
                            entry.getString("id"),
                            entry.getString("payment_intent"),
                            entry.getInt("amount"),
                            entry.getString("status").replace("succeeded", "done"),
                            entry.getJsonObject("metadata").getString("refundId", null),
                            /* order= */ null)),
            shop.genericAccounts.values().stream()
                .flatMap(account -> account.refunds.values().stream()))
        .toList();
  }

  /** What the provider holds of the payments with this reference, after refunds and disputes. */
  long balanceMinor(String ref) {
    return paidMinor(ref)
        - refunds().stream()
            .filter(entry -> entry.paymentRef().equals(ref) && entry.status().equals("done"))
            .mapToLong(Refund::amount)
            .sum()
        - (ref.startsWith("pi_") ? shop.stripe.disputedAmount(ref) : 0);
  }

  /** The sum of the payments with this provider reference. */
  long paidMinor(String ref) {
    return payments().stream()
        .filter(entry -> entry.ref().equals(ref))
        .mapToLong(ReceivedPayment::amount)
        .sum();
  }
}
