package org.justonce.it.orders;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests the optional fields of an order: reference, adjustments, metadata and expiry. */
class ShopOrdersIT {

  private static final int CALLERS = 32;

  private final String reference = "W-" + UUID.randomUUID();
  private final String sku = TestArchive.sku(41);
  private final TestBed bed;
  private final Site app;
  private final Api shop;

  ShopOrdersIT(TestBed bed) {
    this.bed = bed;
    this.app = bed.onPostgres();
    this.shop = app.acme();
  }

  /** Returns the request for an order of one unit at 1.00 EUR, with additional JSON fields. */
  private Call orderRequest(Api caller, String extraFields) {
    return caller.post(Api.ORDERS, orderJson(extraFields));
  }

  private String orderJson(String extraFields) {
    return "{\"currency\":\"EUR\",\"lines\":[{\"sku\":\"%s\",\"quantity\":1}]%s}"
        .formatted(sku, extraFields);
  }

  private Call orderWithReference() {
    return orderRequest(shop, ",\"reference\":\"" + reference + "\"");
  }

  @Test
  void aRepeatedReferenceReturnsTheSameOrderWhateverTheIdempotencyKey() {
    long totalUnits = app.rows().pieces(sku);
    Answer first = orderWithReference().key("1-" + reference).send();
    Answer otherKey = orderWithReference().key("2-" + reference).send();
    Answer noKey = orderWithReference().send();
    assertThat(List.of(first.status(), otherKey.status(), noKey.status()))
        .containsExactly(201, 200, 200);
    assertThat(otherKey.json()).isEqualTo(first.json());
    assertThat(noKey.header("Location")).isEqualTo(first.header("Location"));
    assertThat(first.json().getString("reference")).isEqualTo(reference);
    assertThat(countByReference("SELECT COUNT(*) FROM customer_order WHERE reference = ?")).isOne();
    assertThat(app.rows().pieces(sku)).isEqualTo(totalUnits);
  }

  private long countByReference(String sql) {
    return app.rows().count(sql, reference);
  }

  @Test
  void concurrentRequestsAndMessagesOnTwoNodesPlaceTheOrderOnce() {
    List<Site> nodes = List.of(app, bed.secondNode());
    List<MessagePartner> partners = nodes.stream().map(MessagePartner::of).toList();
    String referenceField = ",\"reference\":\"" + reference + "\"";
    List<CompletableFuture<Answer>> calls = new ArrayList<>();
    for (int i = 0; i < CALLERS; i += 4) {
      for (int node = 0; node < 2; node++) {
        calls.add(
            orderRequest(nodes.get(node).acme(), referenceField)
                .key(i + node + "-" + reference)
                .sendWhileBusyAsync());
        partners
            .get(node)
            .send(
                "justonce.orders",
                i + node + "-" + reference,
                orderJson(",\"tenant\":\"acme\"" + referenceField));
      }
    }
    Map<String, Long> responsesByOrder = new TreeMap<>();
    List<String> statuses = new ArrayList<>();
    for (CompletableFuture<Answer> call : calls) {
      statuses.add(call.join().summary());
      responsesByOrder.merge(call.join().orderId(), 1L, Long::sum);
    }
    for (MessagePartner partner : partners) {
      for (int i = 0; i < CALLERS; i += 4) {
        MessagePartner.Reply reply = partner.receive();
        statuses.add(reply.summary());
        responsesByOrder.merge(reply.body().getString("id"), 1L, Long::sum);
      }
      partner.close();
    }
    assertThat(statuses).hasSize(CALLERS).containsOnly("200", "201").containsOnlyOnce("201");
    assertThat(responsesByOrder).hasSize(1);
    assertThat(countByReference("SELECT COUNT(*) FROM customer_order WHERE reference = ?")).isOne();
    assertThat(
            app.rows()
                .count(
                    "SELECT COUNT(*) FROM outbox WHERE stream = ? AND type = 'order.placed'",
                    responsesByOrder.keySet().iterator().next()))
        .isOne();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'quantity':2}]",
        "'quantity':1},{'sku':'sku-042','quantity':1}]",
        "'quantity':1}],'metadata':{'a':'b'}",
        "'quantity':1}],'adjustments':[{'label':'Postage','amountMinor':1}]"
      })
  void aDifferentOrderWithTheSameReferenceIsRejected(String other) {
    String id = orderWithReference().send().orderId();
    String json =
        ("{'currency':'EUR','reference':'" + reference + "','lines':[{'sku':'" + sku + "'," + other)
                .replace('\'', '"')
            + "}";
    Answer rejected = shop.post(Api.ORDERS, json).send();
    assertThat(rejected.summary()).isEqualTo("409 order-reference-used");
    assertThat(rejected.json().getString("detail")).contains(id);
  }

  @Test
  void referencesAreUniquePerTenant() {
    orderWithReference().send();
    assertThat(orderRequest(app.globex(), ",\"reference\":\"" + reference + "\"").send().status())
        .isEqualTo(201);
  }

  @Test
  void theReferenceOfACancelledOrderCanBeReused() {
    String first = orderWithReference().send().orderId();
    shop.cancel(first).send();
    Answer second = orderWithReference().send();
    assertThat(second.status()).isEqualTo(201);
    assertThat(second.orderId()).isNotEqualTo(first);
    assertThat(orderWithReference().send().orderId()).isEqualTo(second.orderId());
  }

  @Test
  void anOrderIsFoundByItsReference() {
    String id = orderWithReference().send().orderId();
    orderRequest(app.globex(), ",\"reference\":\"" + reference + "\"").send();
    assertThat(ids(shop.get(Api.ORDERS + "?reference=" + reference))).containsExactly(id);
    assertThat(ids(app.as(Api.OPERATOR).get(Api.ADMIN_ORDERS + "?reference=" + reference)))
        .hasSize(2)
        .contains(id);
    assertThat(
            app.rows()
                .run("SELECT payload FROM outbox WHERE stream = ? AND type = 'order.placed'", id))
        .singleElement()
        .asString()
        .contains("\"reference\":\"" + reference + "\"");
  }

  private static List<String> ids(Call list) {
    return list.send().json().getJsonArray("items").stream()
        .map(item -> item.asJsonObject().getString("id"))
        .toList();
  }

  @Test
  void postageAndVouchersChangeTheTotalAndMetadataComesBack() {
    JsonObject order =
        orderRequest(
                shop,
                """
                ,"adjustments":[{"label":"Postage","amountMinor":490},{"label":"Voucher","amountMinor":-90}],
                "metadata":{"cart":"c-1","note":"two\\nlines"}""")
            .send()
            .json();
    assertThat(order.getInt("totalMinor")).isEqualTo(500);
    assertThat(order.getJsonArray("adjustments")).hasSize(2);
    assertThat(order.getJsonObject("metadata").getString("note")).isEqualTo("two\nlines");
    assertThat(shop.get(Api.ORDERS + "/" + order.getString("id")).send().json()).isEqualTo(order);
  }

  @Test
  void anOrderThatCostsNothingIsPaidAtOnce() {
    Answer free =
        orderRequest(shop, ",\"adjustments\":[{\"label\":\"Voucher\",\"amountMinor\":-100}]")
            .send();
    assertThat(free.status()).isEqualTo(201);
    assertThat(free.json().getString("status")).isEqualTo("PAID");
    assertThat(free.json().isNull("payment")).isTrue();
    assertThat(
            app.rows()
                .run("SELECT type FROM outbox WHERE stream = ? ORDER BY sequence", free.orderId()))
        .containsExactly("order.placed", "order.paid");
    assertThat(shop.pay(Settlement.of(free.orderId())).send().summary())
        .isEqualTo("409 order-state-conflict");
  }

  @Test
  void aNegativeTotalIsRejected() {
    assertThat(
            firstValidationError(",\"adjustments\":[{\"label\":\"Voucher\",\"amountMinor\":-101}]"))
        .isEqualTo("adjustments total-negative");
  }

  private String firstValidationError(String extraFields) {
    Answer response = orderRequest(shop, extraFields).send();
    assertThat(response.summary()).isEqualTo("422 validation-failed");
    JsonObject first = response.json().getJsonArray("errors").getJsonObject(0);
    return first.getString("field") + " " + first.getString("code");
  }

  @Test
  void theShopMayChooseTheExpiryWithinLimits() {
    Instant expiry = Instant.now().plus(Duration.ofDays(3));
    assertThat(orderRequest(shop, expiresAtField(expiry)).send().json().getString("expiresAt"))
        .startsWith(expiry.toString().substring(0, 19));
    assertThat(firstValidationError(expiresAtField(Instant.now().minusSeconds(5))))
        .isEqualTo("expiresAt range");
    assertThat(firstValidationError(expiresAtField(Instant.now().plus(Duration.ofDays(15)))))
        .isEqualTo("expiresAt range");
    assertThat(firstValidationError(",\"expiresAt\":\"tomorrow\"")).isEqualTo("expiresAt form");
  }

  private static String expiresAtField(Instant instant) {
    return ",\"expiresAt\":\"" + instant + "\"";
  }

  @Test
  void aByteOrderMarkALowerCaseCurrencyAndAnUpperCaseIdAreAccepted() {
    String json = "\ufeff" + Api.orderBody(sku, 1).replace("EUR", "eur");
    Answer created =
        shop.call("POST", Api.ORDERS, json.getBytes(StandardCharsets.UTF_8))
            .header("Content-Type", "application/json")
            .send();
    assertThat(created.status()).as(created.text()).isEqualTo(201);
    assertThat(created.json().getString("currency")).isEqualTo("EUR");
    String inCapitals = created.orderId().toUpperCase(Locale.ROOT);
    assertThat(shop.get(Api.ORDERS + "/" + inCapitals).send().json()).isEqualTo(created.json());
    assertThat(shop.pay(Settlement.of(inCapitals)).send().status()).isEqualTo(201);
    assertThat(shop.statusOf(created.orderId())).isEqualTo("PAID");
  }
}
