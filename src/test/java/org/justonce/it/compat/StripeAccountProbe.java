package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.OrdersClient.json;
import static org.justonce.it.compat.SettingsProbe.sendWithKey;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StripeServer;
import org.justonce.platform.Identifiers;
import org.justonce.stripe.StripeApi;
import org.justonce.stripe.StripeLedger;

/**
 * Probes which Stripe Connect account handles payments, refunds and webhooks when the provider has
 * the setting {@code account}, so that releases can be compared.
 */
final class StripeAccountProbe {

  static final String PAYMENT_ACCOUNT_RESULT = "a payment is opened on";

  private static final String PLATFORM = "the platform";
  private static final String CONNECTED = "the connected account";

  private final Site app;
  private final String provider;
  private final String connectedAccountId;
  private final StripeApi api;
  private final Map<String, StripeLedger> accounts;

  StripeAccountProbe(Site app, StripeServer stripe, String release) {
    this.app = app;
    provider = "stripe-" + release;
    connectedAccountId = "acct_" + release;
    api = stripe.api;
    accounts = Map.of(PLATFORM, stripe.ledger, CONNECTED, new StripeLedger(Instant::now));
    api.turnManagedPaymentsOff();
    api.addConnectedAccount(connectedAccountId, accounts.get(CONNECTED)).turnManagedPaymentsOff();
  }

  /** Stores a checkout on the given account, as if the earlier release had created it. */
  void storeAnEarlierPayment(String accountLabel) {
    String order = placeOrder();
    Map<String, String> headers =
        new HashMap<>(Map.of("Authorization", "Bearer " + StripeApi.API_KEY));
    if (accountLabel.equals(CONNECTED)) {
      headers.put("Stripe-Account", connectedAccountId);
    }
    api.serve(
        "POST",
        URI.create("/v1/checkout/sessions"),
        headers::get,
        String.join(
            "&",
            "client_reference_id=" + order,
            "success_url=https://shop.example/",
            "line_items[0][price_data][unit_amount]=1000",
            "line_items[0][price_data][currency]=eur",
            "expires_at=" + Instant.now().plus(Duration.ofHours(1)).getEpochSecond()));
    JsonObject session = accounts.get(accountLabel).all("checkout.session").get(0);
    app.rows()
        .run(
            "INSERT INTO payment_request (id, order_id, provider, provider_payment_id, payment_url, opened_at) VALUES (?, ?, ?, ?, ?, CURRENT_TIMESTAMP)",
            Identifiers.next(),
            order,
            provider,
            session.getString("id"),
            session.getString("url"));
  }

  Map<String, String> run() {
    Map<String, String> results = new TreeMap<>();
    String order = placeOrder();
    String path = Api.ORDERS + "/" + order;
    Answer response =
        sendWithKey(
            app.acme()
                .post(
                    path + "/payment-requests",
                    json(
                        "{'provider':'%s','returnUrl':'https://shop.example/'}"
                            .formatted(provider))));
    assertThat(response.status()).as(response.text()).isEqualTo(202);
    String session = response.json().getString("providerPaymentId");
    String accountLabel = accounts.get(PLATFORM).get(session) == null ? CONNECTED : PLATFORM;
    results.put(PAYMENT_ACCOUNT_RESULT, accountLabel);

    String intent = accounts.get(accountLabel).pay(session);
    results.put(
        "without webhooks, its order becomes",
        await("polling finds the payment")
            .until(
                () -> app.acme().statusOf(order), status -> !status.equals("INVENTORY_RESERVED")));
    sendWithKey(app.acme().post(path + "/refunds", json("{'amountMinor':400}")));
    await("the refund")
        .until(() -> !app.acme().get(path + "/refunds").send().text().contains("PENDING"));
    results.put(
        "a refund of 400 returns",
        accounts.get(accountLabel).refundedAmount(intent, "succeeded") + " on " + accountLabel);

    results.put("a webhook of the platform is", reportAPayment(Map.of()));
    results.put(
        "a webhook of the connected account is",
        reportAPayment(Map.of("account", connectedAccountId)));
    results.put("a webhook of another account is", reportAPayment(Map.of("account", "acct_other")));
    return results;
  }

  private String placeOrder() {
    return sendWithKey(app.acme().post(Api.ORDERS, SettingsProbe.invoiceBody(1000))).orderId();
  }

  /** Sends a webhook for a payment that was created outside Justonce, and returns its outcome. */
  private String reportAPayment(Map<String, String> accountFields) {
    String order = placeOrder();
    Map<String, Object> intent =
        Map.of(
            "id",
            "pi_" + order,
            "amount_received",
            1000,
            "currency",
            "eur",
            "metadata",
            Map.of("orderId", order));
    JsonObject event =
        Json.createObjectBuilder(accountFields)
            .add("id", "evt_" + order)
            .add("type", "payment_intent.succeeded")
            .add("data", Json.createObjectBuilder(Map.of("object", intent)))
            .build();
    return new OrdersClient(app.server()).deliverFromStripe(provider, event);
  }
}
