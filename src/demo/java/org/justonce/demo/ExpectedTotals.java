package org.justonce.demo;

import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the totals that the shop expects with those of the server and the card provider. */
final class ExpectedTotals {

  private final Api api;
  private final CardProvider cardProvider;
  private final List<String> orderReferences = new ArrayList<>();
  private final List<String> cardPaymentIds = new ArrayList<>();
  private long initialStockUnits;
  private long soldUnits;
  private long paidByCardMinor;
  private long paidByTransferMinor;
  private long refundedMinor;
  private long unappliedMinor;

  ExpectedTotals(Api api, CardProvider cardProvider) {
    this.api = api;
    this.cardProvider = cardProvider;
  }

  /** A total as the shop expects it, and as the server or provider reports it. */
  record Total(String name, String expected, String actual) {

    static Total count(String name, long expected, long found) {
      return new Total(name, String.valueOf(expected), String.valueOf(found));
    }

    static Total euros(String name, long expectedMinor, long foundMinor) {
      return new Total(
          name + ", EUR",
          BigDecimal.valueOf(expectedMinor, 2).toPlainString(),
          BigDecimal.valueOf(foundMinor, 2).toPlainString());
    }

    boolean matches() {
      return expected.equals(actual);
    }
  }

  /** Must be called before the first order. */
  void recordInitialStock() {
    initialStockUnits = availableUnits();
  }

  void expectOrder(String reference) {
    orderReferences.add(reference);
  }

  void expectCardPayment(String paymentId, long amountMinor) {
    cardPaymentIds.add(paymentId);
    paidByCardMinor += amountMinor;
  }

  void expectTransfer(long amountMinor) {
    paidByTransferMinor += amountMinor;
  }

  /** Expects money that arrives but pays no order, and so waits for an operator. */
  void expectUnapplied(long amountMinor) {
    unappliedMinor += amountMinor;
  }

  void expectRefund(long amountMinor) {
    refundedMinor += amountMinor;
  }

  /** Adds to the expected units sold. The number is negative for a return. */
  void expectSold(int units) {
    soldUnits += units;
  }

  /** Reads the totals. Finds orders by reference, so that an order placed twice counts twice. */
  List<Total> compareWithActual() {
    List<JsonObject> orders =
        orderReferences.stream().flatMap(reference -> api.orders(reference).stream()).toList();
    Set<String> ids =
        orders.stream().map(order -> order.getString("id")).collect(Collectors.toSet());
    Stream<JsonObject> unapplied =
        api.list("admin/payments?status=UNAPPLIED").stream()
            .filter(payment -> ids.contains(payment.getString("claimedOrderId", "")));
    long providerBalanceMinor =
        cardPaymentIds.stream()
            .mapToLong(
                id ->
                    cardProvider.chargedMinor(id)
                        - sum(cardProvider.refunds(id).stream(), "amountMinor"))
            .sum();
    return List.of(
        Total.count("orders", orderReferences.size(), orders.size()),
        Total.count("units taken from stock", soldUnits, initialStockUnits - availableUnits()),
        Total.euros(
            "paid", paidByCardMinor + paidByTransferMinor, sum(orders.stream(), "paidMinor")),
        Total.euros("refunded", refundedMinor, sum(orders.stream(), "refundedMinor")),
        Total.euros("unapplied", unappliedMinor, sum(unapplied, "amountMinor")),
        Total.euros(
            "balance at the card provider", paidByCardMinor - refundedMinor, providerBalanceMinor));
  }

  private long availableUnits() {
    return sum(
        Stream.of(Product.values()).map(product -> api.get("products/" + product.sku)),
        "available");
  }

  private static long sum(Stream<JsonObject> items, String field) {
    return items.mapToLong(item -> item.getJsonNumber(field).longValueExact()).sum();
  }
}
