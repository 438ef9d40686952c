package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.Wire;

/** Who may do what, and that nobody sees what belongs to others. */
class SecurityIT {

  private final String id = UUID.randomUUID().toString();
  private final Site site;

  SecurityIT(TestBed bed) {
    this.site = bed.onPostgres();
  }

  private void assertUnauthenticated(Answer answer) {
    assertThat(answer.summary()).isEqualTo("401 unauthenticated");
    assertThat(answer.headers("WWW-Authenticate")).singleElement().asString().startsWith("Bearer");
    assertThat(answer.headers("Set-Cookie")).isEmpty();
    assertThat(answer.header("Location")).isEmpty();
  }

  @Test
  void aCallerWithoutAKeyIsUnauthenticated() {
    assertUnauthenticated(site.as(null).get(Api.ORDERS).send());
    assertUnauthenticated(site.as(null).order(TestArchive.sku(0), 1).key(id).send());
    assertUnauthenticated(site.as(null).get("/api/v1/no-such-thing").send());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Bearer wrong",
        "Bearer",
        "Bearer demo-key-a extra",
        "Basic ZGVtby1rZXktYTpkZW1vLWtleS1h",
        "Basic eA==",
        "Basic !",
        "demo-key-a",
        "Bearer DEMO-KEY-A"
      })
  void anAuthorizationThatIsNoGoodKeyIsUnauthenticated(String authorization) {
    assertUnauthenticated(
        site.as(null).get(Api.ORDERS).header("Authorization", authorization).send());
  }

  @Test
  void theNameOfTheSchemeIsReadWithoutRegardToCase() {
    Answer answer =
        site.as(null).get(Api.ORDERS).header("Authorization", "bearer demo-key-a").send();
    assertThat(answer.status()).isEqualTo(200);
  }

  /** The database answers, and refuses: of all its failures the one that is no outage. */
  @Test
  void aKeyThatTheDatabaseDoesNotLetTheApplicationLookUpIsNeverCalledWrong() {
    ApiKeys.add(site.rows(), id, "acme", "orders");
    site.rows().run("REVOKE SELECT ON api_key FROM " + PostgresDatabase.USER);
    try {
      for (Api caller : List.of(site.as(id), site.as("unknown-key"))) {
        assertNotChecked(caller.get(Api.ORDERS).send(), "store-unavailable");
        Answer keyed = caller.order(TestArchive.sku(0), 1).key(id).send();
        assertNotChecked(keyed, "idempotency-unavailable");
        assertThat(keyed.json().getString("keyAction")).isEqualTo("reuse");
      }
    } finally {
      site.rows().run("GRANT SELECT ON api_key TO " + PostgresDatabase.USER);
    }
    assertThat(site.as(id).order(TestArchive.sku(0), 1).key(id).send().status()).isEqualTo(201);
    assertUnauthenticated(site.as("unknown-key").get(Api.ORDERS).send());
  }

  private static void assertNotChecked(Answer answer, String code) {
    assertThat(answer.summary()).isEqualTo("503 " + code);
    assertThat(answer.json().getBoolean("retryable")).isTrue();
    assertThat(answer.header("Retry-After")).isPresent();
    assertThat(answer.header("WWW-Authenticate")).isEmpty();
    assertThat(answer.text()).doesNotContain("Exception", "api_key", "permission");
  }

  @Test
  @Tag("landing")
  void aDisabledKeyStopsWithinSecondsAndNeverSeesItsStoredAnswersAgain() {
    ApiKeys.add(site.rows(), id, id, "orders");
    Api client = site.as(id);
    assertThat(client.order(TestArchive.sku(0), 1).key(id).send().status()).isEqualTo(201);

    site.rows().run("UPDATE api_key SET disabled_at = CURRENT_TIMESTAMP WHERE id = ?", id);
    await().until(() -> client.order(TestArchive.sku(0), 1).key(id).send().status() == 401);
    assertUnauthenticated(client.order(TestArchive.sku(0), 1).key(id).send());
  }

  @Test
  void anOperatorMayNotTouchOrders() {
    String order = site.acme().newOrder();
    Api operator = site.as(Api.OPERATOR);
    assertThat(
            List.of(
                operator.get(Api.ORDERS).send(),
                operator.get(Api.ORDERS + "/" + order).send(),
                operator.order(TestArchive.sku(0), 1).key(id).send(),
                operator.pay(Settlement.of(order)).send(),
                operator.cancel(order).send()))
        .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("403 forbidden"));
  }

  @Test
  void eachRoleOpensItsOwnOperationsOnly() {
    String order = site.acme().newOrder();
    Api ordersOnly = withRole("orders");
    Api paymentsOnly = withRole("payments");
    assertThat(ordersOnly.get(Api.ORDERS + "/" + order).send().status()).isEqualTo(200);
    assertThat(ordersOnly.pay(Settlement.of(order)).send().status()).isEqualTo(403);
    assertThat(paymentsOnly.get(Api.ORDERS + "/" + order).send().status()).isEqualTo(403);
    assertThat(paymentsOnly.order(TestArchive.sku(0), 1).send().status()).isEqualTo(403);
    assertThat(paymentsOnly.cancel(order).send().status()).isEqualTo(403);
    assertThat(paymentsOnly.pay(Settlement.of(order)).send().status()).isEqualTo(201);
  }

  /** Without a tenant it is its missing tenant that keeps an operator out. */
  @Test
  void anOperatorWithATenantMayNotTouchItsOrdersEither() {
    String order = site.acme().newOrder();
    Api operator = withRole("finance");
    assertThat(
            List.of(
                operator.get(Api.ORDERS).send(),
                operator.get(Api.ORDERS + "/" + order).send(),
                operator.order(TestArchive.sku(0), 1).key(id).send(),
                operator.pay(Settlement.of(order)).send(),
                operator.cancel(order).send()))
        .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("403 forbidden"));
  }

  private Api withRole(String role) {
    String key = role + id.substring(role.length());
    ApiKeys.add(site.rows(), key, "acme", role);
    return site.as(key);
  }

  @Test
  void aClientWithARoleAndNoTenantMayNotTouchOrders() {
    ApiKeys.add(site.rows(), id, null, "orders");
    assertThat(site.as(id).get(Api.ORDERS).send().summary()).isEqualTo("403 forbidden");
    assertThat(site.as(id).order(TestArchive.sku(0), 1).key(id).send().summary())
        .isEqualTo("403 forbidden");
  }

  @Test
  void aRefusedCallerDoesNotUseUpTheKey() {
    assertThat(site.as(Api.OPERATOR).order(TestArchive.sku(0), 1).key(id).send().status())
        .isEqualTo(403);
    assertThat(
            site.rows()
                .count("SELECT COUNT(*) FROM idempotency_record WHERE idempotency_key = ?", id))
        .isZero();
  }

  @Test
  void anotherTenantsOrderIsNotFound() {
    String order = site.acme().newOrder();
    Api stranger = site.globex();
    assertThat(
            List.of(
                stranger.get(Api.ORDERS + "/" + order).send(),
                stranger.pay(Settlement.of(order)).send(),
                stranger.cancel(order).send(),
                stranger.get(Api.ORDERS + "/" + UUID.randomUUID()).send(),
                stranger.get(Api.ORDERS + "/no-id").send()))
        .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("404 order-not-found"));
    assertThat(site.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
  }

  @Test
  void theSameKeyOfTwoTenantsIsTwoKeys() {
    Answer ours = site.acme().order(TestArchive.sku(0), 1).key(id).send();
    Answer theirs = site.globex().order(TestArchive.sku(0), 1).key(id).send();
    assertThat(List.of(ours, theirs))
        .allSatisfy(
            answer -> {
              assertThat(answer.status()).isEqualTo(201);
              assertThat(answer.isReplay()).isFalse();
            });
    assertThat(theirs.orderId()).isNotEqualTo(ours.orderId());
    assertThat(site.globex().order(TestArchive.sku(0), 1).key(id).send().body())
        .isEqualTo(theirs.body());
  }

  /** A form of the console that makes an API key, as its page is sent. */
  private Map<String, String> makingAKey(String page) {
    return Map.of(
        "create:form", ConsolePages.field(page, "create:form"),
        "create:client", "console-" + id,
        "create:ops", "on",
        "create:reason", "a test",
        "create:do", "");
  }

  private long keysMade() {
    return site.rows().count("SELECT COUNT(*) FROM api_key WHERE client = ?", "console-" + id);
  }

  @Test
  void anOperatorsSessionDoesNothingForAnotherSite() {
    ConsolePages operator = ConsolePages.of(site, Api.OPERATOR);
    String page = operator.open("api-keys.xhtml").text();
    String own = ConsolePages.view(page);
    String foreign =
        ConsolePages.view(ConsolePages.of(site, Api.OPERATOR).open("api-keys.xhtml").text());
    Map<String, String> fields = makingAKey(page);
    long deeds = site.rows().count("SELECT COUNT(*) FROM audit_entry WHERE reason = 'a test'");
    for (String view : Arrays.asList(null, "", "x", "AAAA", "stateless", foreign)) {
      Answer answer = operator.sending("api-keys.xhtml", "create", view, fields).send();
      assertThat(answer.status()).as("view %s", view).isNotEqualTo(302).isLessThan(500);
      assertThat(answer.text()).doesNotContain("jo_");
    }
    assertThat(
            operator
                .sending("api-keys.xhtml", "create", own, Map.of("create:do", ""))
                .send()
                .status())
        .as("a form without what scripts add")
        .isEqualTo(409);
    for (List<String> header :
        List.of(
            List.of("Origin", "https://evil.example"),
            List.of("Origin", "null"),
            List.of("Sec-Fetch-Site", "cross-site"),
            List.of("Sec-Fetch-Site", "same-site"))) {
      Answer answer =
          operator
              .sending("api-keys.xhtml", "create", own, fields)
              .header(header.get(0), header.get(1))
              .send();
      assertThat(answer.status()).as("%s", header).isEqualTo(403);
      assertThat(answer.header("Content-Security-Policy").orElseThrow()).contains("'none'");
    }
    String address =
        "api-keys.xhtml?create_SUBMIT=1&jakarta.faces.ViewState="
            + URLEncoder.encode(own, StandardCharsets.UTF_8);
    assertThat(operator.open(address).status()).as("a form in an address").isEqualTo(400);
    assertThat(keysMade()).isZero();
    assertThat(site.rows().count("SELECT COUNT(*) FROM audit_entry WHERE reason = 'a test'"))
        .isEqualTo(deeds);
    operator
        .sending("api-keys.xhtml", "create", own, fields)
        .header("Origin", site.server().uri("").toString().replaceAll("/$", ""))
        .header("Sec-Fetch-Site", "same-origin")
        .send()
        .assertStatus(302);
    assertThat(keysMade()).isOne();
  }

  @Test
  void aFormOfTheConsoleThatIsSentTwiceMakesOneKeyAndItsPageShowsItOnce() {
    ConsolePages operator = ConsolePages.of(site, Api.OPERATOR);
    String page = operator.open("api-keys.xhtml").text();
    Call send =
        operator.sending("api-keys.xhtml", "create", ConsolePages.view(page), makingAKey(page));
    CompletableFuture<Answer> one = send.sendAsync();
    CompletableFuture<Answer> two = send.sendAsync();
    String place = one.join().header("Location").orElseThrow();
    assertThat(place).contains("api-key.xhtml?id=").doesNotContain("jo_");
    assertThat(two.join().header("Location")).contains(place);
    assertThat(send.send().header("Location")).contains(place);
    assertThat(keysMade()).isOne();

    String shown = place.substring(place.indexOf("api-key.xhtml"));
    String first = operator.open(shown).text();
    Matcher key = Pattern.compile("jo_[A-Za-z0-9_-]{43}").matcher(first);
    assertThat(key.find()).as(first).isTrue();
    assertThat(site.as(key.group()).get(Api.ADMIN_ORDERS).send().status()).isEqualTo(200);
    assertThat(operator.open(shown).text()).doesNotContain(key.group()).contains("console-" + id);
    assertThat(
            operator
                .sending(
                    shown.substring(0, shown.indexOf('?')),
                    "session",
                    ConsolePages.view(first),
                    Map.of())
                .send()
                .text())
        .doesNotContain(key.group());
  }

  @Test
  void aPaymentThatTheConsoleIsSentTwiceSettlesTheOrderOnceAndIsOneDeed() {
    String order = site.globex().newOrder();
    ConsolePages operator = ConsolePages.of(site, Api.OPERATOR);
    String page = "order.xhtml?id=" + order;
    Map<String, String> fields =
        Map.of(
            "payment:provider", "acme-pay",
            "payment:reference", id,
            "payment:amount", "1.00",
            "payment:currency", "EUR",
            "payment:reason", "the bank says so");
    Call send = operator.confirming(page, operator.submitOnce(page, "payment", "do", fields));
    CompletableFuture<Answer> one = send.sendAsync();
    CompletableFuture<Answer> two = send.sendAsync();
    assertThat(List.of(one.join().status(), two.join().status())).containsOnly(302);
    assertThat(send.send().status()).isEqualTo(302);
    assertThat(site.globex().statusOf(order)).isEqualTo("PAID");
    assertThat(site.rows().payments(order)).isOne();
    assertThat(site.rows().count("SELECT COUNT(*) FROM audit_entry WHERE target = ?", order))
        .isOne();
    assertThat(
            site.rows()
                .count(
                    "SELECT COUNT(*) FROM order_history WHERE order_id = ? AND door = 'OPERATOR'"
                        + " AND actor = 'demo-ops' AND note = 'the bank says so'",
                    order))
        .isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host: x/api/v1/orders?",
        "Host: x\\y",
        "Host: x#",
        "Host: a@b",
        "Host: a\nHost: b",
        "X: y"
      })
  void whatIsNoHostDoesNotLeadToAnotherPath(String host) {
    try (Wire wire = Wire.to(site.server())) {
      assertThat(
              wire.send(
                      """
                      GET /api/v1/webhooks/x HTTP/1.1
                      %s
                      Authorization: Bearer %s

                      """
                          .formatted(host, Api.ACME))
                  .finish()
                  .answer())
          .startsWith("HTTP/1.1 400 ")
          .doesNotContain("items");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET /admin/login.xhtml?a=%zz", "POST /admin/login.xhtml"})
  @OnLibertyOnly("the others refuse this themselves")
  void aFormOfTheConsoleThatIsNotPercentEncodedIsNoFailureOfThePage(String line) {
    try (Wire wire = Wire.to(site.server())) {
      assertThat(
              wire.send(
                      """
                      %s HTTP/1.1
                      Host: x
                      Connection: close
                      Content-Type: application/x-www-form-urlencoded
                      Content-Length: 5

                      a=%%zz"""
                          .formatted(line))
                  .answer())
          .startsWith("HTTP/1.1 400 ")
          .contains("The form cannot be read");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"x/api/v1/orders?", "x\\y", "x#"})
  @OnLibertyOnly("the others refuse this themselves")
  void whatIsNoHostDoesNotLeadToAnotherPathInHttp2(String authority) throws IOException {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put(":method", "GET");
    fields.put(":scheme", "http");
    fields.put(":path", "/api/v1/webhooks/x");
    fields.put(":authority", authority);
    fields.put("authorization", "Bearer " + Api.ACME);
    assertThat(Http2Wire.answer(site.server(), fields))
        .contains("invalid-parameter", "one Host")
        .doesNotContain("items");
    fields.put(":path", Api.ORDERS);
    fields.put(":authority", "shop.test");
    assertThat(Http2Wire.answer(site.server(), fields)).contains("items");
  }

  /** The server has room for so many sessions only. */
  @Test
  void nobodyGetsASessionWhoIsNotLoggedIn() {
    Answer shown = site.as(null).get("/admin/login.xhtml").send();
    Answer refused = ConsolePages.login(site, Api.ACME);
    assertThat(refused.text()).contains("This is not a valid API key with operator rights.");
    assertThat(List.of(shown, refused))
        .flatExtracting(answer -> answer.headers("Set-Cookie"))
        .noneMatch(cookie -> cookie.startsWith(ConsolePages.SESSION));
  }

  /** Anybody may send that as often as he likes. */
  @Test
  void aLoginWithoutWhatScriptsAddIsNoFailureInTheLog() {
    List<String> before = failuresOfPages();
    Answer answer =
        site.as(null)
            .post(
                "/admin/login.xhtml",
                "form_SUBMIT=1&form%3Akey=x&form%3Alogin=&jakarta.faces.ViewState=stateless")
            .header("Content-Type", "application/x-www-form-urlencoded")
            .send();
    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.text()).contains("The console needs JavaScript");
    assertThat(failuresOfPages()).isEqualTo(before);
  }

  private List<String> failuresOfPages() {
    return site.server().complaints().stream()
        .filter(complaint -> complaint.contains("SRVE0777E"))
        .toList();
  }

  /** A provider may send whatever its other customers want. */
  @ParameterizedTest
  @ValueSource(strings = {"Bearer x", "Basic eA==", "Basic !", "x"})
  void callbacksAreNotAskedForAKeyOfTheApi(String authorization) {
    Answer answer =
        site.as(null)
            .post("/api/v1/webhooks/acme-pay", "{}")
            .header("Authorization", authorization)
            .send();
    assertThat(answer.header("WWW-Authenticate").orElseThrow()).doesNotContain("Bearer");
    assertThat(answer.summary()).isEqualTo("401 signature-invalid");
  }
}
