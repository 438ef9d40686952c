package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.stripe.net.Webhook;
import jakarta.json.Json;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.StripeServer;
import org.justonce.it.rig.WebhookSender;

/** A test client that looks up orders by their reference, and sends provider webhooks. */
record OrdersClient(AppServer server) {

  /** Converts single quotes to double quotes, so that JSON literals need no escapes. */
  static String json(String text) {
    return text.replace('\'', '"');
  }

  JsonObject getAdminJson(String path) {
    Answer response = new Api(server, Api.OPERATOR).get(Api.ADMIN + path).send();
    assertThat(response.status()).as(response.text()).isEqualTo(200);
    return response.json();
  }

  List<JsonObject> adminItems(String path) {
    return getAdminJson(path).getJsonArray("items").getValuesAs(JsonObject.class);
  }

  String id(String reference) {
    return adminItems("/orders?reference=" + reference).get(0).getString("id");
  }

  JsonObject order(String reference) {
    return getAdminJson("/orders/" + id(reference));
  }

  /** Returns the API path of an operation on the order, such as {@code refunds}. */
  String path(String reference, String operation) {
    return Api.ORDERS + "/" + id(reference) + "/" + operation;
  }

  /** Returns "orderStatus authorizationStatus +paid -refunded", with amounts in minor units. */
  String state(String reference) {
    JsonObject order = order(reference);
    String authorizationStatus =
        order.get("authorization") instanceof JsonObject authorization
            ? " " + authorization.getString("status")
            : "";
    return "%s%s +%d -%d"
        .formatted(
            order.getString("status"),
            authorizationStatus,
            order.getInt("paidMinor"),
            order.getInt("refundedMinor"));
  }

  void awaitState(String reference, String state) {
    await(reference)
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(state(reference)).isEqualTo(state));
  }

  /** Returns the sequence number and type of the order's events, oldest first. */
  List<String> events(String reference) {
    return adminItems("/outbox-events?order=OLDEST&stream=" + id(reference)).stream()
        .map(event -> event.getInt("sequence") + " " + event.getString("type"))
        .toList();
  }

  String unappliedPaymentPath(String providerRef) {
    return adminItems("/payments?status=UNAPPLIED&limit=200").stream()
        .filter(payment -> providerRef.equals(payment.getString("providerRef", null)))
        .map(payment -> Api.ADMIN_PAYMENTS + "/" + payment.getString("id"))
        .findFirst()
        .orElseThrow();
  }

  /** Sends a webhook under a new id, and returns its outcome, such as {@code APPLIED}. */
  String sendPaymentWebhook(
      String provider,
      String type,
      String providerRef,
      long amountMinor,
      Map<String, String> extraFields) {
    JsonObjectBuilder data =
        Json.createObjectBuilder()
            .add("providerRef", providerRef)
            .add("amountMinor", amountMinor)
            .add("currency", "EUR");
    extraFields.forEach(data::add);
    return sendWebhook(
        provider,
        Json.createObjectBuilder()
            .add("type", "payment." + type)
            .add("data", data)
            .build()
            .toString());
  }

  String sendWebhook(String provider, String event) {
    return new WebhookSender(new Api(server, null), provider, ServerSetup.WEBHOOK_SECRET)
        .deliver(UUID.randomUUID().toString(), event)
        .send()
        .json()
        .getString("outcome");
  }

  /** Signs and sends an event of Stripe, and returns its outcome. */
  String deliverFromStripe(String provider, JsonObject event) {
    try {
      String signature =
          Webhook.Signature.generateSignatureHeader(
              event.toString(), StripeServer.WEBHOOK_SECRET, Instant.now().getEpochSecond());
      return new Api(server, null)
          .post("/api/v1/webhooks/" + provider, event.toString())
          .header("Stripe-Signature", signature)
          .send()
          .json()
          .getString("outcome");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Sums the providers' totals over all days, because restoring a snapshot shifts its dates. */
  JsonObject totals(Set<String> providers) {
    Map<String, Long> sums = new TreeMap<>();
    for (JsonObject day : adminItems("/money")) {
      String provider = day.getString("provider");
      day.forEach(
          (field, value) -> {
            if (providers.contains(provider) && value instanceof JsonNumber number) {
              sums.merge(
                  provider + " " + day.getString("currency", "none") + " " + field,
                  number.longValue(),
                  Long::sum);
            }
          });
    }
    return Json.createObjectBuilder(sums).build();
  }
}
