package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;

/** Tests data isolation, metadata erasure and audit entries for operators of a single tenant. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TenantsContract {
  private final Site app;
  private final Shop ownShop;
  private final Shop otherShop;
  private final Api financeApi;
  private final ConsolePages console;

  /** A tenant with ids of its paid order, of a payment that no order accepted, and of a refund. */
  private record Shop(
      String tenant, Api api, String order, String unappliedPayment, String refund) {}

  TenantsContract(Site app) {
    this.app = app;
    ownShop = createShop();
    otherShop = createShop();
    String key = createApiKey(ownShop.tenant(), "finance").getString("key");
    financeApi = app.as(key);
    console = ConsolePages.of(app, key);
  }

  private JsonObject createApiKey(String tenant, String... roles) {
    return app.as(Api.OPERATOR)
        .post(
            Api.ADMIN + "/api-keys",
            Json.createObjectBuilder(
                    Map.of(
                        "client",
                        tenant,
                        "tenant",
                        tenant,
                        "roles",
                        List.of(roles),
                        "reason",
                        "test"))
                .build()
                .toString())
        .send()
        .json();
  }

  private Shop createShop() {
    String tenant = UUID.randomUUID().toString();
    Api api = app.as(createApiKey(tenant, "orders", "payments").getString("key"));
    Settlement paid =
        Settlement.of(api.newOrder()).withProvider("bank").withReference("of-" + tenant);
    api.pay(paid).send();
    String refund =
        api.post(Api.ORDERS + "/" + paid.orderId() + "/refunds", "{\"amountMinor\":7}")
            .key(paid.orderId())
            .send()
            .json()
            .getString("id");
    try (PaymentQueue queue = app.queue()) {
      queue.send(tenant + 1, paid.withReference("again-" + tenant).asEvent());
      queue.send(
          tenant + 2,
          paid.withAmount(9)
              .asEvent()
              .replace("settled", "disputed")
              .replace("\"currency\"", "\"disputeRef\":\"" + tenant + "\",\"currency\""));
      await()
          .until(
              () ->
                  app.rows()
                          .count("SELECT COUNT(*) FROM inbox WHERE message_id LIKE ?", tenant + "%")
                      == 2);
    }
    return new Shop(
        tenant,
        api,
        paid.orderId(),
        app.rows().run("SELECT id FROM payment WHERE provider_ref = ?", "again-" + tenant).get(0),
        refund);
  }

  @Test
  void listsAndExportsContainOnlyTheOperatorsTenant() {
    String day =
        app.rows()
            .run(
                "SELECT CAST(recorded_at AS DATE) FROM payment WHERE order_id = ?", ownShop.order())
            .get(0);
    for (String list : List.of("orders", "payments", "refunds", "money/" + day)) {
      assertThat(financeApi.get(Api.ADMIN + "/" + list).send().text())
          .as(list)
          .contains(ownShop.order())
          .doesNotContain(otherShop.order(), otherShop.tenant());
    }
    for (String page : List.of("orders", "payments", "refunds", "disputes", "money-day")) {
      for (String format : List.of("", "csv")) {
        assertThat(console.open(page + ".xhtml?day=" + day + "&format=" + format).text())
            .as(page + format)
            .contains(ownShop.order())
            .doesNotContain(otherShop.order(), otherShop.tenant());
      }
    }
    assertThat(console.open("money.xhtml?movements=true&format=csv").text())
        .contains(ownShop.order())
        .doesNotContain(otherShop.tenant());
    assertThat(financeApi.get(Api.ADMIN_ORDERS + "?tenant=" + otherShop.tenant()).send().status())
        .isEqualTo(403);
  }

  @Test
  void countsAndTotalsCoverOnlyTheOperatorsTenant() {
    assertThat(console.read("index.xhtml"))
        .contains(" 1 unapplied payment: €1.00 ", " 1 open dispute ")
        .doesNotContain("Duplicates");
    assertThat(financeApi.get(Api.ADMIN + "/money").send().text())
        .contains("\"waitingMinor\":100,")
        .isEqualTo(
            app.as(Api.OPERATOR)
                .get(Api.ADMIN + "/money?tenant=" + ownShop.tenant())
                .send()
                .text());
    assertThat(financeApi.get(Api.ADMIN + "/journal").send().items())
        .isNotEmpty()
        .allMatch(entry -> entry.getString("tenant").equals(ownShop.tenant()));
  }

  @Test
  void anotherTenantsDataCanBeNeitherReadNorChanged() {
    Map.<String, Function<Shop, String>>of(
            "order", Shop::order, "payment", Shop::unappliedPayment, "refund", Shop::refund)
        .forEach(
            (page, id) -> {
              assertThat(console.open(page + ".xhtml?id=" + id.apply(ownShop)).status())
                  .isEqualTo(200);
              assertThat(console.open(page + ".xhtml?id=" + id.apply(otherShop)).status())
                  .isEqualTo(404);
              for (UnaryOperator<String> toSearchTerm :
                  List.<UnaryOperator<String>>of(
                      fullId -> fullId,
                      fullId -> fullId.substring(0, 34),
                      fullId -> fullId.substring(20))) {
                assertThat(
                        console
                            .open("search.xhtml?q=" + toSearchTerm.apply(id.apply(ownShop)))
                            .status())
                    .as("a single search result redirects to its page")
                    .isEqualTo(302);
                assertThat(
                        console
                            .open("search.xhtml?q=" + toSearchTerm.apply(id.apply(otherShop)))
                            .status())
                    .isEqualTo(200);
              }
            });
    String unpaidOrder = otherShop.api().newOrder();
    assertThat(
            List.of(
                financeApi.get(Api.ADMIN_ORDERS + "/" + otherShop.order() + "/history"),
                financeApi.get(Api.ADMIN_ORDERS + "/" + otherShop.order() + "/refunds"),
                financeApi.markPaid(Settlement.of(unpaidOrder)),
                financeApi.resolve(otherShop.unappliedPayment(), Api.refund()),
                financeApi.resolve(ownShop.unappliedPayment(), Api.applyTo(unpaidOrder)),
                financeApi.post(
                    Api.ADMIN + "/refunds/" + otherShop.refund() + "/resolution",
                    "{\"outcome\":\"failed\",\"note\":\"x\"}")))
        .extracting(call -> call.send().status())
        .containsOnly(404);
  }

  @Test
  void neitherTheApiNorTheConsoleCreatesAnOpsKeyWithATenant() {
    String tenant = UUID.randomUUID().toString();

    JsonObject problem = createApiKey(tenant, "orders", "ops");
    Answer page =
        ConsolePages.of(app, Api.OPERATOR)
            .submitOnce(
                "api-keys.xhtml",
                "create",
                "do",
                Map.of(
                    "create:client",
                    tenant,
                    "create:tenant",
                    tenant,
                    "create:ops",
                    "on",
                    "create:reason",
                    "test"));

    assertThat(problem.toString()).contains("\"status\":422", "\"field\":\"tenant\"");
    assertThat(page.text()).contains("Client tenant must be left out for the role ops");
    assertThat(app.rows().count("SELECT COUNT(*) FROM api_key WHERE tenant = ?", tenant)).isZero();
  }

  /** Returns a key, which is also its id, as release 1.3.0 could have stored it. */
  private String storeKeyWithTenant(String roles) {
    String key = UUID.randomUUID().toString();
    ApiKeys.add(app.rows(), key, ownShop.tenant(), roles);
    return key;
  }

  @Test
  void aStoredOpsKeyWithATenantOpensNothing() {
    String key = storeKeyWithTenant("ops");

    for (String list : List.of("orders", "audit", "api-keys", "outbox-events")) {
      assertThat(app.as(key).get(Api.ADMIN + "/" + list).send().summary())
          .isEqualTo("403 forbidden");
    }
    assertThat(ConsolePages.login(app, key).status()).isNotEqualTo(302);
  }

  @Test
  void theOtherRolesOfSuchAKeySeeItsTenantOnly() {
    String key = storeKeyWithTenant("viewer,ops");
    ConsolePages pages = ConsolePages.of(app, key);

    assertThat(List.of(app.as(key).get(Api.ADMIN_ORDERS).send(), pages.open("orders.xhtml")))
        .allSatisfy(
            list ->
                assertThat(list.text())
                    .contains(ownShop.order())
                    .doesNotContain(otherShop.order()));
    assertThat(pages.open("audit.xhtml").status()).isEqualTo(403);
  }

  @Test
  void suchAKeyIsNotReplaced() {
    String key = storeKeyWithTenant("ops");
    String path = Api.ADMIN + "/api-keys/" + key;
    Api operator = app.as(Api.OPERATOR);

    Answer response = operator.post(path + "/rotation", "{\"reason\":\"test\"}").send();
    Answer page =
        ConsolePages.of(app, Api.OPERATOR)
            .submitOnce(
                "api-key.xhtml?id=" + key,
                "rotation",
                "do",
                Map.of("rotation:overlap", "P1D", "rotation:reason", "test"));

    assertThat(response.summary()).isEqualTo("422 validation-failed");
    assertThat(page.text()).contains("Tenant must be left out for the role ops");
    assertThat(operator.get(path).send().json().getBoolean("seesAllTenants")).isFalse();
  }

  @Test
  void loginsAndRefundsAreAuditedWithTheCreatorOfTheApiKey() {
    ConsolePages.login(app, createApiKey(ownShop.tenant(), "orders").getString("key"));

    assertThat(
            app.rows()
                .run(
                    "SELECT action FROM audit_entry WHERE actor = ? AND credential LIKE '%made by demo-ops'",
                    ownShop.tenant()))
        .contains("LOGGED_IN", "LOGIN_FAILED", "ORDER_REFUNDED");
  }

  @Test
  void erasureRemovesMetadataFromStoredResponsesAndRetriesAreStillReplayed() {
    String body =
        """
        {"currency":"EUR","reference":"private","metadata":{"email":"ann@example.org"},"lines":[{"name":"Tea","quantity":1,"unitPriceMinor":100}]}""";
    String message = "{\"tenant\":\"" + ownShop.tenant() + "\"," + body.substring(1);
    Call orderCall = ownShop.api().post(Api.ORDERS, body).key("placing");
    String order = orderCall.send().orderId();
    Call paymentCall = ownShop.api().pay(Settlement.of(order)).key("paying");
    assertThat(paymentCall.send().text()).contains("ann@");
    try (MessagePartner partner = MessagePartner.of(app)) {
      partner.send("justonce.orders", order, message);
      await()
          .until(
              () ->
                  app.rows()
                          .count(
                              "SELECT COUNT(*) FROM reply WHERE message_id = ? AND body LIKE '%ann@%'",
                              order)
                      == 1);
      partner.receive();
    }

    assertThat(
            financeApi
                .post(Api.ADMIN_ORDERS + "/" + order + "/erasure", "{\"reason\":\"asked for\"}")
                .send()
                .text())
        .contains("\"metadata\":{}");

    for (Call retry : List.of(orderCall, paymentCall)) {
      assertThat(
              await("the cached response has lost the metadata too")
                  .until(retry::send, replay -> replay.text().contains("\"metadata\":{}"))
                  .isReplay())
          .isTrue();
    }
    assertThat(ownShop.api().post(Api.ORDERS, body).send().text())
        .contains(order, "\"metadata\":{}");
    assertThat(
            app.rows()
                .count(
                    "SELECT COUNT(*) FROM reply WHERE message_id = ? AND body NOT LIKE '%ann@%'",
                    order))
        .isOne();
  }
}
