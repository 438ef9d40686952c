package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.stripe.StripeApi;

/**
 * Who captures and releases, and the invariant of holds: each ends captured once or released, and
 * none is left on a card for an order that has ended.
 */
final class Holds {

  /** Generic providers fail a capture of 300, and Stripe one of 40. */
  static final List<Long> AMOUNTS = List.of(1300L, 1300L, 900L, 600L, 300L, 40L);

  /** Money that a provider holds. */
  private record Held(String provider, String id, String order) {}

  private final World world;

  Holds(World world) {
    this.world = world;
    world.shop.stripe.holds.makeRefundObjects(world.oneIn(2));
    world.shop.stripe.holds.turnSessionsPaid(world.oneIn(2));
    world.shop.generic.values().forEach(account -> account.renamesMoney = world.oneIn(3));
  }

  private List<Held> held() {
    List<Held> held = new ArrayList<>();
    world.shop.api.catchUp();
    for (JsonObject intent :
        world.shop.stripe.all("payment_intent", "status", "requires_capture")) {
      held.add(
          new Held(
              "stripe",
              intent.getString("id"),
              intent.getJsonObject("metadata").getString("orderId")));
    }
    world.shop.generic.forEach(
        (name, account) -> {
          account.catchUp();
          account
              .heldPages()
              .forEach(page -> held.add(new Held(name, page, account.orderOf(page))));
        });
    return held;
  }

  void theShopCaptures() {
    long amount = world.oneOf(AMOUNTS);
    if (!world.shop.stripe.all("payment_intent", "status", "requires_capture").isEmpty()
        && world.oneIn(3)) {
      world.note("Stripe will store an error for its next request");
      world.shop.api.failNext(StripeApi.Fault.FAILED_BEFORE);
    }
    world
        .heldOrder()
        .ifPresent(
            order ->
                world.note(
                    "the shop captures %d of %s: %s"
                        .formatted(
                            amount,
                            order,
                            world.shop.capture(order, amount).getClass().getSimpleName())));
  }

  void staffEndAHold() {
    world.shop.generic.values().forEach(GenericAccount::endPendingCaptures);
    int amount = world.oneOf(List.of(0, 0, 900, TestedShop.TOTAL));
    world
        .any(held())
        .ifPresent(
            hold -> {
              world.note("staff capture %d of %s".formatted(amount, hold));
              GenericAccount account = world.shop.generic.get(hold.provider());
              if (account == null && amount == 0) {
                world.shop.stripe.holds.cancel(hold.id());
              } else if (account == null) {
                world.shop.stripe.holds.capture(hold.id(), amount);
              } else if (amount == 0) {
                account.cancelByStaff(hold.id());
              } else {
                account.captureByStaff(hold.id(), amount);
              }
            });
  }

  /** A capture that cannot be looked up is not sent once its key is old, and is left to staff. */
  void staffCancelWhatIsStuck() {
    List<String> stuck =
        world.rows(
            """
            SELECT h.page_id FROM payment_authorization h JOIN work_item w ON w.subject = h.order_id
            WHERE h.provider = 'plain' AND w.failure LIKE '%may have forgotten the key%'""");
    for (Held hold : held()) {
      if (stuck.contains(hold.id())) {
        world.note("staff cancel " + hold + ", whose capture is stuck");
        world.shop.generic.get(hold.provider()).cancelByStaff(hold.id());
      }
    }
  }

  /** After each step. */
  void check() {
    world
        .shop
        .generic
        .values()
        .forEach(
            account ->
                assertThat(account.capturedTwice)
                    .as("hold: pages that were captured twice")
                    .isEmpty());
    assertThat(
            world.rows(
                "SELECT id FROM customer_order WHERE status = 'EXPIRED' AND authorization_status IN ('HELD', 'CAPTURING')"))
        .as("hold: orders that have expired while they were held")
        .isEmpty();
  }

  /**
   * The orders with a page at which every call fails for good, so that nothing can end its hold.
   */
  private List<String> beyondHelp() {
    return world.shop.generic.entrySet().stream()
        .flatMap(
            named ->
                world
                    .rows(
                        "SELECT page_id FROM payment_authorization WHERE provider = ?",
                        named.getKey())
                    .stream()
                    .filter(
                        page ->
                            named.getKey().equals("dead") || named.getValue().odd.containsKey(page))
                    .map(named.getValue()::orderOf))
        .toList();
  }

  /** When the providers have been asked and heard. */
  void checkAtTheEnd() {
    List<String> orders = new ArrayList<>(world.rows("SELECT id FROM customer_order"));
    orders.removeAll(beyondHelp());
    Function<String, List<String>> among =
        query -> world.rows(query).stream().filter(orders::contains).toList();
    assertThat(held().stream().map(Held::order).filter(orders::contains))
        .as("hold: the orders with money on hold, beside those that show it")
        .containsExactlyInAnyOrderElementsOf(
            among.apply(
                "SELECT id FROM customer_order WHERE status = 'INVENTORY_RESERVED' AND authorization_status = 'HELD'"));
    assertThat(
            among.apply(
                "SELECT order_id FROM payment_authorization WHERE status IN ('CAPTURING', 'RELEASING')"))
        .as("hold: those that have not come to rest")
        .isEmpty();
    assertThat(
            world.rows(
                """
            SELECT h.provider_ref FROM payment_authorization h JOIN customer_order o ON o.id = h.order_id
            LEFT JOIN payment p ON p.provider = h.provider AND p.provider_ref = h.payment_ref
            WHERE (h.status = 'CAPTURED') <> (p.id IS NOT NULL)
              OR p.status = 'UNAPPLIED' AND p.reason = 'amount-mismatch' AND o.status = 'INVENTORY_RESERVED'"""))
        .as("hold: those whose status or order does not follow their money")
        .isEmpty();
  }
}
