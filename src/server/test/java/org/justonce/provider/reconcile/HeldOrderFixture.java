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
 * The fixture for orders whose card payment is authorized (held) and captured later. The provider
 * is {@code stripe}, or uses Justonce's generic protocol with status lookups ({@code asked}) or
 * without ({@code plain}). Webhooks are lost unless a test delivers them.
 */
abstract class HeldOrderFixture extends ShopFixture {

  String provider;
  String order;
  String pageId;
  String paymentRef;

  /** The fake of the generic provider; null when the provider is Stripe. */
  GenericAccount genericAccount;

  /** Resets the shop, places an order and authorizes its payment, without delivering webhooks. */
  void authorize(String providerName) {
    shop.reset(List.of(providerName));
    provider = providerName;
    genericAccount = shop.genericAccounts.get(providerName);
    order = shop.placeManualCaptureOrder();
    authorizeCurrentOrder();
  }

  void authorizeCurrentOrder() {
    pageId = shop.openPaymentPage(order, provider).orElseThrow();
    paymentRef = genericAccount == null ? shop.stripe.pay(pageId) : genericAccount.pay(pageId);
  }

  /** Like {@link #authorize}, but also delivers the webhooks and runs the background jobs. */
  void placeAuthorizedOrder(String providerName) {
    authorize(providerName);
    shop.deliverWebhooks();
    runJobs();
  }

  void runJobs() {
    shop.advanceTime(1, Duration.ofSeconds(5));
  }

  /** Injects these faults into the next capture calls, one per call. */
  void failCaptures(Fault... faults) {
    Queue<Fault> nextFaults = new ArrayDeque<>(List.of(faults));
    Function<String, Fault> faultOfCall =
        call ->
            call.endsWith("/capture") && !nextFaults.isEmpty() ? nextFaults.remove() : Fault.NONE;
    shop.stripeApi.injectFaults(faultOfCall);
    if (genericAccount != null) {
      genericAccount.injectFaults(
          () -> faultOfCall.apply(genericAccount.calls.get(genericAccount.calls.size() - 1)));
    }
  }

  /** Returns a list that collects the idempotency keys of the captures sent from now on. */
  List<String> recordCaptureKeys() {
    List<String> keys = new ArrayList<>();
    shop.onProviderCall(
        (request, response) -> {
          if (request.uri().getPath().endsWith("/capture")) {
            keys.add(request.headers().get("Idempotency-Key"));
          }
        });
    return keys;
  }

  void captureByStaff(int amount) {
    if (genericAccount == null) {
      shop.stripe.holds.capture(paymentRef, amount);
    } else {
      genericAccount.captureByStaff(pageId, amount);
    }
  }

  void cancelByStaff() {
    if (genericAccount == null) {
      shop.stripe.holds.cancel(paymentRef);
    } else {
      genericAccount.cancelByStaff(pageId);
    }
  }

  boolean isHeldAtProvider() {
    return genericAccount == null
        ? shop.stripe.holds.isHeld(paymentRef)
        : genericAccount.heldPages().contains(pageId);
  }

  List<Long> capturedAmounts() {
    return genericAccount == null
        ? shop.stripe.all("payment_intent", "status", "succeeded").stream()
            .map(intent -> (long) intent.getInt("amount_received"))
            .toList()
        : genericAccount.payments.stream().map(GenericAccount.Payment::amount).toList();
  }

  JsonObject authorization() {
    return shop.services.orderJson(order).getJsonObject("authorization");
  }

  /** The order's status, its authorization's status, and the amount paid. */
  String orderSummary() {
    JsonObject json = shop.services.orderJson(order);
    return "%s %s %d"
        .formatted(
            json.getString("status"),
            json.isNull("authorization") ? "none" : authorization().getString("status"),
            json.getInt("paidMinor"));
  }

  /** The order's event types after {@code order.placed}, without the prefix {@code order.}. */
  List<String> events() {
    return shop.services.eventTypes(order).stream()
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
