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
 * The simulated actions on holds (card authorizations). Each hold must be captured once or
 * released, and none may outlast its order. Generic providers are those other than Stripe, staff
 * act directly at the provider, and a page is a provider's hosted payment page.
 */
final class HoldActions {

  /** Generic providers fail a capture of 300, and Stripe one of 40. */
  static final List<Long> CAPTURE_AMOUNTS = List.of(1300L, 1300L, 900L, 600L, 300L, 40L);

  private record Hold(String provider, String id, String order) {}

  private final SimulationState state;

  HoldActions(SimulationState state) {
    this.state = state;
    state.shop.stripe.holds.reportReleasesAsRefunds(state.chanceOneIn(2));
    state.shop.stripe.holds.markSessionsPaidOnCapture(state.chanceOneIn(2));
    state
        .shop
        .genericAccounts
        .values()
        .forEach(account -> account.capturesGetNewReference = state.chanceOneIn(3));
  }

  private List<Hold> activeHolds() {
    List<Hold> holds = new ArrayList<>();
    state.shop.stripeApi.processDueWork();
    for (JsonObject intent :
        state.shop.stripe.all("payment_intent", "status", "requires_capture")) {
      String order = intent.getJsonObject("metadata").getString("orderId");
      holds.add(new Hold("stripe", intent.getString("id"), order));
    }
    state.shop.genericAccounts.forEach(
        (name, account) -> {
          account.expireHolds();
          account
              .heldPages()
              .forEach(page -> holds.add(new Hold(name, page, account.orderOf(page))));
        });
    return holds;
  }

  void captureAsShop() {
    long amount = state.pick(CAPTURE_AMOUNTS);
    if (!state.shop.stripe.all("payment_intent", "status", "requires_capture").isEmpty()
        && state.chanceOneIn(3)) {
      state.log("Stripe will store an error for its next request");
      state.shop.stripeApi.failNext(StripeApi.Fault.ERROR_BEFORE_EFFECT);
    }
    state
        .pickHeldOrder()
        .ifPresent(
            order -> {
              String result = state.shop.capture(order, amount).getClass().getSimpleName();
              state.log("the shop captures %d of %s: %s".formatted(amount, order, result));
            });
  }

  void captureOrCancelAsStaff() {
    state.shop.genericAccounts.values().forEach(GenericAccount::completePendingCaptures);
    int amount = state.pick(List.of(0, 0, 900, TestedShop.ORDER_TOTAL));
    state
        .pickIfAny(activeHolds())
        .ifPresent(
            hold -> {
              state.log("staff capture %d of %s".formatted(amount, hold));
              GenericAccount account = state.shop.genericAccounts.get(hold.provider());
              if (account == null && amount == 0) {
                state.shop.stripe.holds.cancel(hold.id());
              } else if (account == null) {
                state.shop.stripe.holds.capture(hold.id(), amount);
              } else if (amount == 0) {
                account.cancelByStaff(hold.id());
              } else {
                account.captureByStaff(hold.id(), amount);
              }
            });
  }

  /** Provider "plain" has no status API, so a capture is stuck once its idempotency key expires. */
  void cancelStuckHoldsAsStaff() {
    List<String> stuckPages =
        state.queryStrings(
            """
            SELECT h.page_id FROM payment_authorization h JOIN work_item w ON w.subject = h.order_id
            WHERE h.provider = 'plain' AND w.failure LIKE '%may have forgotten the key%'""");
    for (Hold hold : activeHolds()) {
      if (stuckPages.contains(hold.id())) {
        state.log("staff cancel " + hold + ", whose capture is stuck");
        state.shop.genericAccounts.get(hold.provider()).cancelByStaff(hold.id());
      }
    }
  }

  /** Checks the invariants that hold after each step. */
  void check() {
    for (GenericAccount account : state.shop.genericAccounts.values()) {
      assertThat(account.pagesCapturedTwice).as("hold: pages that were captured twice").isEmpty();
    }
    assertThat(
            state.queryStrings(
                "SELECT id FROM customer_order WHERE status = 'EXPIRED' AND authorization_status IN ('HELD', 'CAPTURING')"))
        .as("hold: orders that have expired while they were held")
        .isEmpty();
  }

  /** The orders whose hold cannot be ended, because calls about their checkout page fail. */
  private List<String> ordersWithBrokenPages() {
    return state.shop.genericAccounts.entrySet().stream()
        .flatMap(
            provider ->
                state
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
    List<String> orders = new ArrayList<>(state.queryStrings("SELECT id FROM customer_order"));
    orders.removeAll(ordersWithBrokenPages());
    Function<String, List<String>> selectOrders =
        query -> state.queryStrings(query).stream().filter(orders::contains).toList();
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
            state.queryStrings(
                """
            SELECT h.provider_ref FROM payment_authorization h JOIN customer_order o ON o.id = h.order_id
            LEFT JOIN payment p ON p.provider = h.provider AND p.provider_ref = h.payment_ref
            WHERE (h.status = 'CAPTURED') <> (p.id IS NOT NULL)
              OR p.status = 'UNAPPLIED' AND p.reason = 'amount-mismatch' AND o.status = 'INVENTORY_RESERVED'"""))
        .as("hold: authorizations whose status or order disagrees with their payment")
        .isEmpty();
  }
}
