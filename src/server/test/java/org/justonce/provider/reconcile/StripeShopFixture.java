package org.justonce.provider.reconcile;

import jakarta.json.JsonObject;
import org.junit.jupiter.api.BeforeEach;
import org.justonce.stripe.StripeLedger;

/** The fixture for Stripe tests. Each starts with one order that has an open Checkout Session. */
abstract class StripeShopFixture extends ShopFixture {

  StripeLedger stripe;
  String order;
  String sessionId;

  @BeforeEach
  void checkOut() {
    shop.reset();
    stripe = shop.stripe;
    order = shop.placeOrder();
    sessionId = shop.openPaymentPage(order).orElseThrow();
  }

  JsonObject order() {
    return shop.services.orderJson(order);
  }

  String orderStatus() {
    return order().getString("status");
  }

  /** Pays the order, delivers the webhooks, and returns the payment intent's id. */
  String pay() {
    String intent = stripe.pay(sessionId);
    shop.deliverWebhooks();
    return intent;
  }
}
