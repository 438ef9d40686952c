package org.justonce.provider.reconcile;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import org.justonce.order.ChangeResult;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.stripe.StripeApi.Fault;

/**
 * The fixture for tests of manual capture. The provider is {@code stripe}, {@code asked} (generic,
 * with lookups) or {@code plain} (generic, without). Webhooks are lost unless a test delivers them.
 */
abstract class HeldOrderContract extends ShopFixture {

  String provider;
  String order;
  String page;
  String ref;

  /** The generic provider's stand-in; null when the provider is Stripe. */
  GenericAccount account;

  /** Places an order and authorizes its payment at the provider, without delivering webhooks. */
  void authorize(String providerName) {
    shop.reset(List.of(providerName));
    provider = providerName;
    account = shop.generic.get(providerName);
    order = shop.placeManual();
    authorizeAgain();
  }

  void authorizeAgain() {
    page = shop.open(order, provider).orElseThrow();
    ref = account == null ? shop.stripe.pay(page) : account.pay(page);
  }

  /** Like {@link #authorize}, but also delivers the webhooks and runs the background jobs. */
  void hold(String providerName) {
    authorize(providerName);
    shop.deliverAll();
    work();
  }

  void work() {
    shop.pass(1, Duration.ofSeconds(5));
  }

  /** Injects these faults into the next capture calls, one per call. */
  void failCaptures(Fault... faults) {
    Queue<Fault> nextFaults = new ArrayDeque<>(List.of(faults));
    Function<String, Fault> faultOfCall =
        call ->
            call.endsWith("/capture") && !nextFaults.isEmpty() ? nextFaults.remove() : Fault.NONE;
    shop.api.behave(faultOfCall);
    if (account != null) {
      account.behave(() -> faultOfCall.apply(account.calls.get(account.calls.size() - 1)));
    }
  }

  /** Returns a list that collects the idempotency keys of the captures sent from now on. */
  List<String> watchKeys() {
    List<String> keys = new ArrayList<>();
    shop.watch(
        (request, response) -> {
          if (request.uri().getPath().endsWith("/capture")) {
            keys.add(request.headers().get("Idempotency-Key"));
          }
        });
    return keys;
  }

  void captureByStaff(int amount) {
    if (account == null) {
      shop.stripe.holds.capture(ref, amount);
    } else {
      account.captureByStaff(page, amount);
    }
  }

  void cancelByStaff() {
    if (account == null) {
      shop.stripe.holds.cancel(ref);
    } else {
      account.cancelByStaff(page);
    }
  }

  boolean isHeldAtProvider() {
    return account == null ? shop.stripe.holds.isHeld(ref) : account.heldPages().contains(page);
  }

  List<Long> capturedAmounts() {
    return account == null
        ? shop.stripe.all("payment_intent", "status", "succeeded").stream()
            .map(intent -> (long) intent.getInt("amount_received"))
            .toList()
        : account.payments.stream().map(GenericAccount.Payment::amount).toList();
  }

  JsonObject authorization() {
    return shop.books.order(order).getJsonObject("authorization");
  }

  /** The order's status, its authorization's status, and the amount paid. */
  String state() {
    JsonObject json = shop.books.order(order);
    return "%s %s %d"
        .formatted(
            json.getString("status"),
            json.isNull("authorization") ? "none" : authorization().getString("status"),
            json.getInt("paidMinor"));
  }

  /** The order's event types after {@code order.placed}, without the prefix {@code order.}. */
  List<String> events() {
    return shop.books.events(order).stream()
        .skip(1)
        .map(type -> type.replace("order.", ""))
        .toList();
  }

  static String outcome(ChangeResult result) {
    return result instanceof ChangeResult.Changed changed
        ? changed.isRepeat() ? "repeated" : "done"
        : ((ChangeResult.Refused) result).refusal().problem().code();
  }
}
