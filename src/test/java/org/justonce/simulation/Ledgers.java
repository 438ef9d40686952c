package org.justonce.simulation;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.provider.reconcile.TestedShop;

/** What has really happened at the stand-ins, in one form. */
record Ledgers(TestedShop shop) {

  /** The order is null when the money is another application's. */
  record Paid(String ref, String order, long amount) {}

  /** The status is {@code pending}, {@code done} or {@code failed}; our id is null for staff's. */
  record Refund(String id, String ref, long amount, String status, String refundId) {}

  List<Paid> payments() {
    return Stream.concat(
            shop.stripe.all("payment_intent", "status", "succeeded").stream().map(Ledgers::paid),
            shop.generic.values().stream()
                .flatMap(account -> account.payments.stream())
                .map(one -> new Paid(one.ref(), one.order(), one.amount())))
        .toList();
  }

  static Paid paid(JsonObject intent) {
    String order = intent.getJsonObject("metadata").getString("orderId", "WEB");
    return new Paid(
        intent.getString("id"),
        order.startsWith("WEB") ? null : order,
        intent.getInt("amount_received"));
  }

  List<Refund> refunds() {
    return Stream.concat(
            shop.stripe.all("refund").stream()
                .filter(one -> !shop.stripe.holds.isRelease(one.getString("id")))
                .map(
                    one ->
                        new Refund(
                            one.getString("id"),
                            one.getString("payment_intent"),
                            one.getInt("amount"),
                            one.getString("status").replace("succeeded", "done"),
                            one.getJsonObject("metadata").getString("refundId", null))),
            shop.generic.values().stream()
                .flatMap(account -> account.refunds.values().stream())
                .map(
                    one ->
                        new Refund(
                            one.id(), one.ref(), one.amount(), one.status(), one.refundId())))
        .toList();
  }

  /** All that has arrived under a reference. */
  long total(String ref) {
    return payments().stream().filter(one -> one.ref().equals(ref)).mapToLong(Paid::amount).sum();
  }
}
