package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.demo.Sandbox;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/**
 * Buys in the example shop and pays at the test provider, as the guide to a first checkout does.
 */
@Tag("landing")
class ExampleShopIT {

  private static final String ENDPOINTS = "/api/v1/webhook-endpoints";
  private static final String CUSTOMER = "name=Bob&email=bob%40example.org&";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final URI shop = URI.create("http://127.0.0.1:" + Ports.free() + "/");
  private final Path dataFolder;
  private final Site app;
  private final Map<String, String> environment;
  private Sandbox sandbox;

  ExampleShopIT(TestBed bed, @TempDir Path dataFolder) {
    this.dataFolder = dataFolder;
    app = bed.onPostgres();
    environment =
        Map.of(
            "JUSTONCE_HTTP_PORT", String.valueOf(app.server().setup().httpPort()),
            "DEMO_PROVIDER_PORT", String.valueOf(bed.demoProviderPort()),
            "DEMO_SHOP_PORT", String.valueOf(shop.getPort()),
            "DEMO_DATA_DIR", dataFolder.toString());
  }

  @BeforeEach
  void start() {
    sandbox =
        Sandbox.start(
            environment,
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
  }

  @AfterEach
  void stop() {
    sandbox.close();
    app.acme().call("DELETE", endpoint(), new byte[0]).send().assertStatus(204);
  }

  /** Returns the path of the shop's webhook endpoint, and asserts that it has only one. */
  private String endpoint() {
    List<JsonObject> endpoints =
        app.acme().get(ENDPOINTS).send().items().stream()
            .filter(endpoint -> endpoint.getString("url").startsWith(shop.toString()))
            .toList();
    assertThat(endpoints).hasSize(1);
    return ENDPOINTS + "/" + endpoints.get(0).getString("id");
  }

  private JsonObject grinders() {
    return app.acme().get("/api/v1/products/hand-grinder").send().json();
  }

  private Answer post(URI uri, String body, String... headerNamesAndValues) {
    Call call = new Call(HTTP, uri, "POST", HttpRequest.BodyPublishers.ofString(body));
    for (int i = 0; i < headerNamesAndValues.length; i += 2) {
      call.header(headerNamesAndValues[i], headerNamesAndValues[i + 1]);
    }
    return call.send();
  }

  private String page(URI uri) {
    return new Call(HTTP, uri, "GET", HttpRequest.BodyPublishers.noBody()).send().text();
  }

  private static URI locationOf(Answer redirect) {
    return URI.create(redirect.assertStatus(303).header("Location").orElseThrow());
  }

  @Test
  void aDoubleClickADeclineAndRepeatedWebhooksGiveOneOrderOnePaymentAndOneParcel() {
    int availableBefore = grinders().getInt("available");
    String email = "ann+" + UUID.randomUUID() + "@example.org";
    try (Browser browser = new Browser(app.server().uri("/admin/"))) {
      browser.visit(shop);
      browser.type("Hand grinder", "2");
      browser.type("Name", "Ann Lee");
      browser.type("E-mail address", email);
      browser.assertAccessibleAndResponsive("shop-cart");
      browser.doubleClick("Check out");
      browser.awaitText("Choose how this payment ends");
      String paymentPage = browser.url();
      String reference = browser.firstMatch("W-\\w+");
      assertThat(browser.text()).contains("178.00 EUR");
      browser.assertAccessibleAndResponsive("provider-payment");

      // A browser may merge two quick clicks into one request. This one is certainly a second.
      browser.goBack();
      browser.press("Check out");
      browser.awaitText("Choose how this payment ends");
      assertThat(browser.url()).isEqualTo(paymentPage);

      browser.press("Decline");
      browser.awaitText("Your order is not paid yet");
      browser.press("Pay again");
      browser.tick("Deliver it twice");
      assertThat(browser.url()).isNotEqualTo(paymentPage);
      String secondPaymentPage = browser.url();
      browser.doubleClick("Pay");
      browser.awaitText("your order is paid. Parcels shipped: 1.");
      browser.assertAccessibleAndResponsive("shop-order");
      String orderPage = browser.url();

      resendTheEventOf(URI.create(orderPage));
      browser.reload();
      assertThat(browser.text()).contains(reference, "Parcels shipped: 1.");
      assertThat(grinders().getInt("available")).isEqualTo(availableBefore - 2);

      locationOf(
          post(shop.resolve("/checkout?cart=" + UUID.randomUUID()), CUSTOMER + "hand-grinder=1"));
      browser.follow("My orders");
      browser.type("E-mail address", email);
      browser.press("Show my orders");
      browser.awaitText("2 × Hand grinder");
      assertThat(browser.text()).contains("178.00 EUR", "paid").containsOnlyOnce("W-");
      browser.assertAccessibleAndResponsive("shop-my-orders");
      browser.follow(reference);

      browser.follow("See this order in Justonce's console");
      browser.type("API key", Api.OPERATOR);
      browser.press("Log in");
      browser.awaitText("Duplicate payment ignored");
      assertThat(browser.text()).contains(reference, "card declined", "Ann Lee");
      browser.type("Reason", "changed my mind");
      browser.type("Returned units of Hand grinder", "1");
      browser.type("Amount (EUR)", "178.00");
      browser.pressAndConfirm("Refund");
      browser.awaitText("2 × €89.00\n1 returned");
      browser.assertAccessibleAndResponsive("order-with-return");
      browser.visit(app.server().uri("/admin/orders.xhtml?metadata=lee"));
      browser.awaitText(email);
      browser.assertAccessibleAndResponsive("orders-of-customer");
      await().until(() -> page(URI.create(orderPage)).contains("Refunded: 178.00 EUR"));

      browser.visit(URI.create(secondPaymentPage));
      assertThat(browser.text())
          .containsSubsequence("0.00 EUR are left", "APPLIED", "DUPLICATE_DELIVERY");
      browser.assertAccessibleAndResponsive("provider-paid");
      browser.follow("All payments");
      browser.awaitText("failed");
      browser.assertAccessibleAndResponsive("provider-list");
    }
  }

  /** Has Justonce send the order's event again, and waits until the shop has responded to it. */
  private void resendTheEventOf(URI orderPage) {
    String orderId = Path.of(orderPage.getPath()).getFileName().toString();
    String[] eventIds = dataFolder.resolve("example-shop").resolve(orderId).toFile().list();
    assertThat(eventIds).hasSize(1);
    String endpoint = endpoint();
    // A resend has no effect while Justonce still waits for the response to the first delivery.
    await()
        .until(
            () -> {
              app.acme()
                  .post(endpoint + "/resends", "{\"eventId\":\"" + eventIds[0] + "\"}")
                  .send();
              return app.acme()
                  .get(endpoint + "/attempts")
                  .send()
                  .text()
                  .contains("Shipped before");
            });
  }

  @Test
  void concurrentCheckoutsOfOneCartLeadToOnePaymentPage() {
    URI checkout = shop.resolve("/checkout?cart=" + UUID.randomUUID());
    List<CompletableFuture<Answer>> clicks =
        Stream.generate(
                () ->
                    new Call(
                            HTTP,
                            checkout,
                            "POST",
                            HttpRequest.BodyPublishers.ofString(CUSTOMER + "hand-grinder=1"))
                        .sendAsync())
            .limit(4)
            .toList();

    assertThat(clicks.stream().map(click -> locationOf(click.join())).distinct()).hasSize(1);
  }

  @Test
  void aChangedCartReplacesItsOrderSoThatOnlyOneCanBePaid() {
    URI checkout = shop.resolve("/checkout?cart=" + UUID.randomUUID());
    int availableBefore = grinders().getInt("available");

    URI firstPaymentPage = locationOf(post(checkout, CUSTOMER + "hand-grinder=1"));
    URI secondPaymentPage = locationOf(post(checkout, CUSTOMER + "hand-grinder=3"));

    assertThat(page(secondPaymentPage)).contains("267.00 EUR");
    assertThat(grinders().getInt("available")).isEqualTo(availableBefore - 3);
    await().until(() -> page(firstPaymentPage).contains("The payment was cancelled."));
  }

  @Test
  void aCartThatIsChangedBackCanBePaid() {
    URI checkout = shop.resolve("/checkout?cart=" + UUID.randomUUID());
    int availableBefore = grinders().getInt("available");
    URI firstPaymentPage = locationOf(post(checkout, CUSTOMER + "hand-grinder=1"));
    locationOf(post(checkout, CUSTOMER + "hand-grinder=3"));

    URI lastPaymentPage = locationOf(post(checkout, CUSTOMER + "hand-grinder=1"));

    assertThat(lastPaymentPage).isNotEqualTo(firstPaymentPage);
    assertThat(page(lastPaymentPage)).contains("89.00 EUR", "Choose how this payment ends.");
    assertThat(locationOf(post(checkout, CUSTOMER + "hand-grinder=1"))).isEqualTo(lastPaymentPage);
    assertThat(grinders().getInt("available")).isEqualTo(availableBefore - 1);
  }

  @Test
  void aPaymentThatBeganBeforeARestartOfTheShopIsShipped() {
    URI paymentPage =
        locationOf(
            post(shop.resolve("/checkout?cart=" + UUID.randomUUID()), CUSTOMER + "hand-grinder=1"));

    sandbox.close();
    start();
    URI orderPage = locationOf(post(paymentPage, "action=pay"));

    await().until(() -> page(orderPage).contains("Parcels shipped: 1."));
  }

  @Test
  void aWebhookWithoutTheRightSignatureShipsNothing() {
    String event =
        """
        {"id":"1","type":"order.paid","data":{"orderId":"2","refundedMinor":0,"disputedMinor":0}}""";
    URI webhook = shop.resolve("/webhook");
    String now = String.valueOf(Instant.now().getEpochSecond());

    post(webhook, event).assertStatus(401);
    post(
            webhook,
            event,
            "webhook-id",
            "1",
            "webhook-timestamp",
            now,
            "webhook-signature",
            "v1,AAAA")
        .assertStatus(401);
  }

  @Test
  void anEmptyCartAMissingAddressOrASoldOutProductGetsAClearError() {
    URI checkout = shop.resolve("/checkout?cart=" + UUID.randomUUID());

    assertThat(post(checkout, CUSTOMER + "hand-grinder=0").assertStatus(400).text())
        .contains("empty");
    assertThat(post(checkout, "name=Bob&hand-grinder=1").assertStatus(400).text())
        .contains("e-mail address");
    assertThat(post(checkout, CUSTOMER + "hand-grinder=999999").assertStatus(409).text())
        .contains("hand-grinder");
  }
}
