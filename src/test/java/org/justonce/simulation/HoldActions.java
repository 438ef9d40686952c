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
 * The simulated actions on card holds, and their invariant: each hold is captured once or released,
 * and no hold remains for an order that has ended.
 */
final class HoldActions {

  /** Generic providers fail a capture of 300, and Stripe one of 40. */
  static final List<Long> CAPTURE_AMOUNTS = List.of(1300L, 1300L, 900L, 600L, 300L, 40L);

  /** Money that a provider holds. */
  private record Hold(String provider, String id, String order) {}

  private final SimulationState world;

  HoldActions(SimulationState world) {
    this.world = world;
    world.shop.stripe.holds.reportReleasesAsRefunds(world.chanceOneIn(2));
    world.shop.stripe.holds.markSessionsPaidOnCapture(world.chanceOneIn(2));
    world
        .shop
        .genericAccounts
        .values()
        .forEach(account -> account.capturesGetNewReference = world.chanceOneIn(3));
  }

  private List<Hold> activeHolds() {
    List<Hold> holds = new ArrayList<>();
    world.shop.stripeApi.processDueWork();
    for (JsonObject intent :
        world.shop.stripe.all("payment_intent", "status", "requires_capture")) {
      String order = intent.getJsonObject("metadata").getString("orderId");
      holds.add(new Hold("stripe", intent.getString("id"), order));
    }
    world.shop.genericAccounts.forEach(
        (name, account) -> {
          account.expireHolds();
          account
              .heldPages()
              .forEach(page -> holds.add(new Hold(name, page, account.orderOf(page))));
        });
    return holds;
  }

  void captureAsShop() {
    long amount = world.pick(CAPTURE_AMOUNTS);
    if (!world.shop.stripe.all("payment_intent", "status", "requires_capture").isEmpty()
        && world.chanceOneIn(3)) {
      world.log("Stripe will store an error for its next request");
      world.shop.stripeApi.failNext(StripeApi.Fault.ERROR_BEFORE_EFFECT);
    }
    world
        .pickHeldOrder()
        .ifPresent(
            order -> {
              String result = world.shop.capture(order, amount).getClass().getSimpleName();
              world.log("the shop captures %d of %s: %s".formatted(amount, order, result));
            });
  }

  void captureOrCancelAsStaff() {
    world.shop.genericAccounts.values().forEach(GenericAccount::completePendingCaptures);
    int amount = world.pick(List.of(0, 0, 900, TestedShop.ORDER_TOTAL));
    world
        .pickIfAny(activeHolds())
        .ifPresent(
            hold -> {
              world.log("staff capture %d of %s".formatted(amount, hold));
              GenericAccount account = world.shop.genericAccounts.get(hold.provider());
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

  /** Without lookups, Justonce stops retrying a capture whose idempotency key may have expired. */
  void cancelStuckHoldsAsStaff() {
    List<String> stuckPages =
        world.queryStrings(
            """
            SELECT h.page_id FROM payment_authorization h JOIN work_item w ON w.subject = h.order_id
            WHERE h.provider = 'plain' AND w.failure LIKE '%may have forgotten the key%'""");
    for (Hold hold : activeHolds()) {
      if (stuckPages.contains(hold.id())) {
        world.log("staff cancel " + hold + ", whose capture is stuck");
        world.shop.genericAccounts.get(hold.provider()).cancelByStaff(hold.id());
      }
    }
  }

  /** Checks the invariants that hold after each step. */
  void check() {
    for (GenericAccount account : world.shop.genericAccounts.values()) {
      assertThat(account.pagesCapturedTwice).as("hold: pages that were captured twice").isEmpty();
    }
    assertThat(
            world.queryStrings(
                "SELECT id FROM customer_order WHERE status = 'EXPIRED' AND authorization_status IN ('HELD', 'CAPTURING')"))
        .as("hold: orders that have expired while they were held")
        .isEmpty();
  }

  /** The orders whose hold cannot be ended, because calls about their checkout page fail. */
  private List<String> ordersWithBrokenPages() {
    return world.shop.genericAccounts.entrySet().stream()
        .flatMap(
            provider ->
                world
                    .queryStrings(
                        "SELECT page_id FROM payment_authorization WHERE provider = ?",
                        provider.getKey())
                    .stream()
                    .filter(
                        page ->
                            provider.getKey().equals("dead")
                                || provider.getValue().lookupOverrides.containsKey(page))
                    .map(provider.getValue()::orderOf))
        .toList();
  }

  /** Checks the invariants that hold once all lookups and webhooks have been processed. */
  void checkAtTheEnd() {
    List<String> orders = new ArrayList<>(world.queryStrings("SELECT id FROM customer_order"));
    orders.removeAll(ordersWithBrokenPages());
    Function<String, List<String>> selectOrders =
        query -> world.queryStrings(query).stream().filter(orders::contains).toList();
    assertThat(activeHolds().stream().map(Hold::order).filter(orders::contains))
        .as("hold: the providers' holds must match the orders marked HELD")
        .containsExactlyInAnyOrderElementsOf(
            selectOrders.apply(
                "SELECT id FROM customer_order WHERE status = 'INVENTORY_RESERVED' AND authorization_status = 'HELD'"));
    assertThat(
            selectOrders.apply(
                "SELECT order_id FROM payment_authorization WHERE status IN ('CAPTURING', 'RELEASING')"))
        .as("hold: authorizations that are still capturing or releasing")
        .isEmpty();
    assertThat(
            world.queryStrings(
                """
            SELECT h.provider_ref FROM payment_authorization h JOIN customer_order o ON o.id = h.order_id
            LEFT JOIN payment p ON p.provider = h.provider AND p.provider_ref = h.payment_ref
            WHERE (h.status = 'CAPTURED') <> (p.id IS NOT NULL)
              OR p.status = 'UNAPPLIED' AND p.reason = 'amount-mismatch' AND o.status = 'INVENTORY_RESERVED'"""))
        .as("hold: authorizations whose status or order disagrees with their payment")
        .isEmpty();
  }
}
