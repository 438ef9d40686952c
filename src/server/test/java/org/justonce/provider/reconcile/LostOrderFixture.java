package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.justonce.order.OrderView;
import org.justonce.order.PlaceResult;
import org.justonce.provider.generic.GenericAccount;

/** The fixture for orders with a reference that a restore loses. Each test starts at a backup. */
abstract class LostOrderFixture extends ShopFixture {

  /** A provider without lookups, so that only its idempotency keys prevent a second effect. */
  static final String PROVIDER = "plain";

  GenericAccount account;

  @BeforeEach
  void backUp() {
    shop.reset(List.of(PROVIDER, "stripe"));
    account = shop.genericAccounts.get(PROVIDER);
    shop.backUpDatabase();
  }

  /** Places the order W-1, and returns its id. */
  String place() {
    return place("");
  }

  /** As {@link #place()}, with further fields, each followed by a comma. */
  String place(String fields) {
    return placed(fields).id();
  }

  OrderView placed(String fields) {
    PlaceResult result =
        shop.place(
            "{%s'reference':'W-1','currency':'EUR','lines':[{'sku':'%s','quantity':13}]}"
                .formatted(fields, TestedShop.SKU));
    return result instanceof PlaceResult.PlacedBefore known
        ? known.order()
        : ((PlaceResult.Placed) result).order();
  }

  /** Pays on the order's payment page, delivers the webhook, and returns the reference. */
  String pay(String order) {
    String reference = account.pay(shop.openPaymentPage(order, PROVIDER).orElseThrow());
    shop.deliverWebhooks();
    return reference;
  }

  void resendWebhooks() {
    account.events.forEach(event -> shop.deliver(PROVIDER, event));
  }

  /** The ids of the events of the types that match an SQL pattern. */
  List<String> eventIds(String types) {
    return shop.services.queryStrings("SELECT id FROM outbox WHERE type LIKE ? ORDER BY id", types);
  }

  String status(String order) {
    return shop.services.orderJson(order).getString("status");
  }

  void assertPaidOnce(String order) {
    assertThat(status(order)).isEqualTo("PAID");
    assertThat(shop.services.queryStrings("SELECT order_id FROM payment")).containsExactly(order);
  }
}
