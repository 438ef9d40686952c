package org.justonce.provider.reconcile;

import jakarta.json.JsonObject;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.OnEachDatabase.AfterDatabase;
import org.justonce.platform.OnEachDatabase.BeforeDatabase;
import org.justonce.stripe.StripeLedger;

/** The fixture for Stripe tests. Each starts with one order that has an open Checkout Session. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
abstract class StripeShopContract {

  TestedShop shop;
  StripeLedger stripe;
  String order;
  String session;

  @BeforeDatabase
  void wire(DataSource empty) {
    shop = new TestedShop(empty);
  }

  @BeforeEach
  void checkOut() {
    shop.reset();
    stripe = shop.stripe;
    order = shop.place();
    session = shop.open(order).orElseThrow();
  }

  @AfterDatabase
  void close() {
    shop.close();
  }

  JsonObject order() {
    return shop.books.order(order);
  }

  String status() {
    return order().getString("status");
  }

  /** Pays the order, delivers the webhooks, and returns the payment intent's id. */
  String pay() {
    String intent = stripe.pay(session);
    shop.deliverAll();
    return intent;
  }
}
