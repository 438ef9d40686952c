package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.order.OrderView;
import org.justonce.order.PlaceResult;
import org.justonce.provider.reconcile.TestedShop;

/**
 * The orders that the shop has placed with a reference. It places them again at any time: after a
 * restore, after a cancellation or expiry, or while they exist.
 */
final class Purchases {

  /** Names the purchase of the order {@code o}, or the order itself if it has no reference. */
  static final String KEY_SQL =
      "COALESCE(o.reference || '/' || (o.metadata::json ->> 'cart'), o.id)";

  /** What a customer buys. Another cart under the same reference is another purchase. */
  private record Purchase(String reference, int cart, String kind) {

    String key() {
      return reference + "/" + cart;
    }

    String body() {
      String products = "'lines':[{'sku':'%s','quantity':13}]".formatted(TestedShop.SKU);
      return "{'currency':'EUR','reference':'%s','metadata':{'cart':'%d'},%s}"
          .formatted(
              reference,
              cart,
              switch (kind) {
                case "to capture" -> "'capture':'manual'," + products;
                case "in parts" -> "'partialPayments':true," + products;
                case "whole" -> products;
                default ->
                    "'partialPayments':true,'dueAt':'2026-01-02T00:00:00Z','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':1300}]";
              });
    }
  }

  private final SimulationState state;
  private final List<Purchase> purchases = new ArrayList<>();
  private final Map<String, Purchase> purchasesByOrder = new HashMap<>();

  Purchases(SimulationState state) {
    this.state = state;
  }

  /** Places a new purchase, sometimes under an earlier reference. Empty if that is still in use. */
  Optional<String> placeNew(String kind) {
    String reference =
        state
            .pickIfAny(purchases)
            .filter(earlier -> state.chanceOneIn(6))
            .map(Purchase::reference)
            .orElse("W-" + purchases.size());
    Purchase purchase = new Purchase(reference, purchases.size(), kind);
    purchases.add(purchase);
    return place(purchase);
  }

  /** Repeats a random request, and returns its order. */
  Optional<String> placeAgain() {
    return state.pickIfAny(purchases).flatMap(this::place);
  }

  /** One repetition for each purchase. */
  List<Runnable> repetitions() {
    return purchases.stream().<Runnable>map(purchase -> () -> place(purchase)).toList();
  }

  private Optional<String> place(Purchase purchase) {
    PlaceResult result = state.shop.place(purchase.body());
    if (result instanceof PlaceResult.Placed placed) {
      OrderView order = placed.order();
      state.log("the shop places %s as %s".formatted(purchase, order.id()));
      assertThat(purchasesByOrder.computeIfAbsent(order.id(), any -> purchase))
          .as("order id: the purchase of %s", order.id())
          .isEqualTo(purchase);
      state.addOrder(order.id(), purchase.kind());
      return Optional.of(order.id());
    }
    return Optional.empty();
  }

  /** The order that the shop would now address in place of this one, which may be lost. */
  String currentOrder(String orderId) {
    return Optional.ofNullable(purchasesByOrder.get(orderId))
        .flatMap(
            purchase ->
                state
                    .queryStrings(
                        "SELECT id FROM customer_order o WHERE status = 'PAID' AND %s = ?"
                            .formatted(KEY_SQL),
                        purchase.key())
                    .stream()
                    .findFirst())
        .orElse(orderId);
  }

  /** No payment may wait for an order that the shop has placed again. */
  void checkAtTheEnd() {
    assertThat(
            state.queryStrings(
                """
                SELECT p.provider_ref FROM payment p JOIN customer_order o ON o.id = p.claimed_order_id
                WHERE p.status = 'UNAPPLIED' AND p.reason = 'order-not-found'
                AND NOT EXISTS (SELECT FROM refund r WHERE r.provider_ref = p.provider_ref)"""))
        .as("lost order: payments that have not found their order")
        .isEmpty();
  }
}
