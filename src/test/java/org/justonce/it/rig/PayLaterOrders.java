package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;

/** Creates orders of 100.00 EUR that are paid later: by invoice, or by a card authorization. */
public record PayLaterOrders(Site site, Api shop) {

  /** Places an order for a non-stock item with these extra JSON fields, and returns its id. */
  public String place(String fields) {
    String body =
        """
        {"currency":"EUR",%s,"lines":[{"name":"Advice","quantity":1,"unitPriceMinor":10000}]}""";
    return shop.post(Api.ORDERS, body.formatted(fields)).send().orderId();
  }

  public String placeOverdueInvoice() {
    return place("\"dueAt\":\"2020-01-01T00:00:00Z\"");
  }

  /** Returns the id of a new order authorized for an hour. The id is also its providerRef. */
  public String placeAuthorizedOrder() {
    return authorize(place("\"capture\":\"manual\""));
  }

  /** Reports a hold of an hour whose providerRef is the order's id, and returns that id. */
  public String authorize(String order) {
    String event =
        """
        {"type":"payment.authorized","data":{"orderId":"%1$s","providerRef":"%1$s","amountMinor":10000,"currency":"EUR","captureBefore":"%2$s"}}"""
            .formatted(order, Instant.now().plus(Duration.ofHours(1)));
    assertThat(site.webhooks().as("test-pay").deliver(order, event).send().text())
        .contains("NOTED");
    return order;
  }

  public JsonObject read(String order) {
    return shop.get(Api.ORDERS + "/" + order).send().json();
  }

  /** Waits until the order's authorization has this status, and returns the order. */
  public JsonObject awaitAuthorization(String order, String status) {
    return await(status)
        .until(
            () -> read(order),
            json -> json.getJsonObject("authorization").getString("status").equals(status));
  }
}
