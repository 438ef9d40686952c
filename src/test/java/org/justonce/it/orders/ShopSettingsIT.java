package org.justonce.it.orders;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests the settings of orders, approvals and providers with other values than their defaults. */
@Tag("proof")
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ShopSettingsIT {

  private static final String PROVIDER = "short-keys";
  private static final String PRODUCT_LINE = "{'sku':'espresso-beans-1kg','quantity':1}";
  private static final String INVOICE_LINE =
      "{'name':'Advice','quantity':1,'unitPriceMinor':100000}";
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(30);

  private final TestBed bed;
  private final Site app;

  ShopSettingsIT(TestBed bed) {
    this.bed = bed;
    PostgresDatabase database = bed.postgres().create("shop_settings");
    String provider = "justonce.payment.providers." + PROVIDER;
    ServerSetup setup =
        ServerSetup.postgres("shop-settings", TestArchive.product(), database)
            .with("justonce.order.reservation", "PT45M")
            .with("justonce.order.longest-reservation", "PT0S")
            .with("justonce.order.payment-term", "P30D")
            .with("justonce.order.searchable-metadata", "customer")
            .with("justonce.time-zone", "Europe/Berlin")
            .with("justonce.approval.thresholds", "500 EUR")
            .with(provider + ".url", bed.provider().url())
            .with(provider + ".key-length", "40")
            .with(provider + ".tenants", "acme");
    app = new Site(bed.start(setup), database.rows());
  }

  @AfterAll
  void stopServer() {
    app.server().close();
  }

  private static String randomId() {
    return UUID.randomUUID().toString();
  }

  /** The line and the further fields are JSON with single quotes. Each field ends with a comma. */
  private static Answer place(Api shop, String line, String fields) {
    String body = "{%s'currency':'EUR','lines':[%s]}".formatted(fields, line);
    return shop.post(Api.ORDERS, body.replace('\'', '"')).send();
  }

  private Duration timeUntilExpiry(String line) {
    JsonObject order = place(app.acme(), line, "").assertStatus(201).json();
    return Duration.between(
        Instant.parse(order.getString("createdAt")), Instant.parse(order.getString("expiresAt")));
  }

  @Test
  void unitsAreReservedAndInvoicesStayOpenForTheSetTimes() {
    assertThat(timeUntilExpiry(PRODUCT_LINE)).isCloseTo(Duration.ofMinutes(45), CLOCK_TOLERANCE);
    assertThat(timeUntilExpiry(INVOICE_LINE)).isCloseTo(Duration.ofDays(30), CLOCK_TOLERANCE);
  }

  @Test
  void aShopCannotReserveUnitsBeyondTheLongestReservation() {
    String expiry = "'expiresAt':'" + Instant.now().plus(Duration.ofHours(1)) + "',";

    assertThat(place(app.acme(), PRODUCT_LINE, expiry).summary())
        .isEqualTo("422 validation-failed");
  }

  @Test
  void anOrderIsFoundByTheShopsOwnMetadataKey() {
    String order = place(app.acme(), PRODUCT_LINE, "'metadata':{'customer':'c-17'},").orderId();

    assertThat(app.acme().get(Api.ORDERS + "?metadata.customer=c-17").send().items())
        .map(item -> item.getString("id"))
        .containsExactly(order);
  }

  @Test
  void theDailyTotalsNameTheBusinessTimeZone() {
    assertThat(app.as(Api.OPERATOR).get(Api.ADMIN + "/money").send().json().getString("timeZone"))
        .isEqualTo("Europe/Berlin");
  }

  private Api newFinanceUser() {
    String key = randomId();
    ApiKeys.add(app.rows(), key, key, null, "finance");
    return app.as(key);
  }

  @Test
  void anApprovalFailsAfterAnotherPaymentAlthoughItsOwnStillFits() {
    String order = place(app.acme(), INVOICE_LINE, "'partialPayments':true,").orderId();
    Settlement payment = new Settlement("bank", randomId(), order, 60_000, "EUR");
    Answer request = newFinanceUser().markPaid(payment).send().assertStatus(202);
    app.acme().pay(payment.withReference(randomId()).withAmount(100)).send().assertStatus(201);
    String path = Api.ADMIN + "/approvals/" + request.json().getString("id");
    Api approver = newFinanceUser();

    assertThat(approver.post(path + "/approval").send().summary())
        .isEqualTo("409 approval-state-conflict");
    assertThat(approver.get(path).send().json().getString("status")).isEqualTo("FAILED");
  }

  @Test
  void aProviderGetsKeysOfItsLength() {
    String order = place(app.acme(), PRODUCT_LINE, "").orderId();

    app.acme().requestPayment(order, PROVIDER).key(randomId()).send().assertStatus(202);

    assertThat(bed.provider().requests(order))
        .singleElement()
        .satisfies(request -> assertThat(request.key()).hasSize(40));
  }

  @Test
  void aProviderOpensNoPaymentsForOtherTenantsThanItsOwn() {
    String order = place(app.globex(), PRODUCT_LINE, "").orderId();

    assertThat(app.globex().requestPayment(order, PROVIDER).key(randomId()).send().summary())
        .isEqualTo("422 provider-not-allowed");
  }
}
