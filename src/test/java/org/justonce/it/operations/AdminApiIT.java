package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.KeptPayments;
import org.justonce.it.rig.Pages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** The admin API as operators and others meet it: pages, rights, keys, wrong input, two nodes. */
class AdminApiIT {

  private static final int ROUNDS = 5;

  private final String id = UUID.randomUUID().toString();
  private final TestBed bed;
  private final Site site;
  private final Api operator;
  private final KeptPayments kept;

  AdminApiIT(TestBed bed) {
    this.bed = bed;
    this.site = bed.onPostgres();
    this.operator = site.as(Api.OPERATOR);
    this.kept = new KeptPayments(site);
  }

  @Test
  void pagesLeadThroughAllPaymentsOnceOldestFirst() {
    List<String> lost = Stream.generate(kept::lost).limit(5).toList();
    List<String> seen = walk(Api.ADMIN_PAYMENTS + "?limit=3");
    assertThat(new HashSet<>(seen)).hasSameSizeAs(seen);
    assertThat(seen).containsSubsequence(lost);
  }

  @Test
  void aStatusNarrowsTheListOnEachPage() {
    List<String> lost = Stream.generate(kept::lost).limit(4).toList();
    operator.resolve(lost.get(1), Api.refund()).send();
    operator.resolve(lost.get(3), Api.refund()).send();
    assertThat(walk(Api.ADMIN_PAYMENTS + "?status=UNAPPLIED&limit=2"))
        .containsSubsequence(lost.get(0), lost.get(2))
        .doesNotContain(lost.get(1), lost.get(3));
    assertThat(walk(Api.ADMIN_PAYMENTS + "?status=REFUNDED&limit=1"))
        .containsSubsequence(lost.get(1), lost.get(3))
        .doesNotContain(lost.get(0), lost.get(2));
  }

  @Test
  void theListDoesNotShowTheEventsThatWereReceived() {
    kept.lost();
    assertThat(operator.get(Api.ADMIN_PAYMENTS + "?status=UNAPPLIED&limit=1").send().text())
        .contains("claimedOrderId")
        .doesNotContain("rawEvent");
  }

  private List<String> walk(String start) {
    return Pages.collect(operator, start, "id");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"limit=0", "limit=201", "limit=x", "status=PAID", "status=unapplied", "after=x"})
  void aWrongParameterOfTheListIsInvalid(String query) {
    Answer answer = operator.get(Api.ADMIN_PAYMENTS + "?" + query).send();
    assertThat(answer.summary()).isEqualTo("400 invalid-parameter");
    assertThat(answer.json().getString("detail")).contains(query.substring(0, query.indexOf('=')));
  }

  @Test
  void thePagesOfAHistoryLeadThroughIt() {
    String order = site.acme().newOrder();
    operator.resolve(kept.lost(), Api.applyTo(order)).send();
    String path = Api.ADMIN + "/orders/" + order + "/history?limit=1";
    assertThat(Pages.collect(operator, path, "type"))
        .containsExactly("placed", "paid", "payment-resolution");
  }

  private List<JsonObject> history(String order) {
    return operator.get(Api.ADMIN_ORDERS + "/" + order + "/history").send().items();
  }

  private List<String> summaries(String order) {
    return history(order).stream()
        .skip(1)
        .map(
            entry ->
                Stream.of("type", "door", "outcome", "stoppedBy", "reason", "actor", "note")
                    .map(name -> entry.getString(name, ""))
                    .filter(value -> !value.isEmpty())
                    .collect(Collectors.joining(" ")))
        .toList();
  }

  private List<JsonObject> deeds(String target) {
    return operator.get(Api.ADMIN + "/audit?target=" + target).send().items();
  }

  @Test
  void anOperatorSettlesAnOrderOfAnyTenantByAPaymentOfWhichItKnows() {
    String order = site.globex().newOrder();
    Settlement payment = Settlement.of(order);
    Answer first = operator.markPaid(payment).key(id).send();
    assertThat(first.status()).as(first.text()).isEqualTo(201);
    assertThat(first.json().getBoolean("alreadyPaid")).isFalse();
    JsonObject shown = first.json().getJsonObject("order");
    assertThat(shown.getString("status")).isEqualTo("PAID");
    assertThat(shown.getString("tenant")).isEqualTo("globex");
    assertThat(shown.getJsonObject("payment").getString("providerRef"))
        .isEqualTo(payment.providerRef());
    Answer replay = operator.markPaid(payment).key(id).send();
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.body()).isEqualTo(first.body());
    Answer again = operator.markPaid(payment).send();
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.json().getBoolean("alreadyPaid")).isTrue();
    assertThat(site.webhooks().deliver(id, payment.asCallback()).send().text())
        .contains("\"ALREADY_PAID\"");
    assertThat(site.globex().pay(payment).send().status()).isEqualTo(200);

    assertThat(site.rows().payments(order)).isOne();
    assertThat(site.rows().events(order, "order.paid")).isOne();
    assertThat(summaries(order))
        .containsExactly(
            "paid OPERATOR APPLIED demo-ops the bank says so",
            "payment-attempt OPERATOR REPLAYED api demo-ops",
            "payment-attempt OPERATOR ALREADY_PAID domain demo-ops the bank says so",
            "payment-attempt CALLBACK ALREADY_PAID domain",
            "payment-attempt API ALREADY_PAID domain");
    assertThat(site.globex().get(Api.ORDERS + "/" + order + "/history").send().text())
        .contains("OPERATOR")
        .doesNotContain("demo-ops", "the bank says so");
    assertThat(deeds(order))
        .singleElement()
        .satisfies(
            deed -> {
              assertThat(deed.getString("action")).isEqualTo("ORDER_MARKED_PAID");
              assertThat(deed.getString("actor")).isEqualTo("demo-ops");
              assertThat(deed.getString("reason")).isEqualTo("the bank says so");
            });
  }

  /** As a client's payment is: the fact, then the state, then the amount. */
  @Test
  void whatAnOperatorSaysIsCheckedAsThroughAnyDoor() {
    String order = site.acme().newOrder();
    Settlement payment = Settlement.of(order);
    assertThat(operator.markPaid(payment.withAmount(1)).send().summary())
        .isEqualTo("422 amount-mismatch");
    assertThat(operator.markPaid(payment.withOrder("no-id")).send().summary())
        .isEqualTo("404 order-not-found");
    String lost = kept.keep(Settlement.of("lost-" + id).withAmount(1));
    Settlement known = payment.withReference(read(lost).getString("providerRef"));
    assertThat(operator.markPaid(known).send().summary()).isEqualTo("409 payment-reference-used");
    assertThat(site.webhooks().deliver(id, payment.asCallback()).send().text())
        .contains("\"APPLIED\"");
    assertThat(operator.markPaid(payment).send().status()).isEqualTo(200);
    assertThat(operator.markPaid(payment.withAmount(1)).send().summary())
        .isEqualTo("422 amount-mismatch");
    assertThat(operator.markPaid(Settlement.of(order)).send().summary())
        .isEqualTo("409 order-state-conflict");
    String other = site.acme().newOrder();
    assertThat(operator.markPaid(payment.withOrder(other)).send().summary())
        .isEqualTo("409 payment-reference-used");
    String waiting = kept.lost();
    operator
        .markPaid(payment.withOrder(other).withReference(read(waiting).getString("providerRef")))
        .send();
    assertThat(read(waiting).getString("orderId")).isEqualTo(other);
    site.acme().cancel(other).send();
    assertThat(operator.markPaid(Settlement.of(other)).send().summary())
        .isEqualTo("409 order-state-conflict");
    Answer invalid =
        operator
            .post(
                Api.ADMIN_ORDERS + "/" + order + "/payments",
                payment.asRequest().replace("}", ",\"note\":\"n\"}"))
            .send();
    assertThat(invalid.summary()).isEqualTo("422 validation-failed");
    assertThat(invalid.json().getJsonArray("errors").getValuesAs(JsonObject.class))
        .extracting(error -> error.getString("field"))
        .containsExactlyInAnyOrder("note", "reason");
    assertThat(deeds(order)).isEmpty();
    assertThat(statusOf(lost)).isEqualTo("UNAPPLIED");
    assertThat(summaries(order))
        .containsExactly(
            "payment-attempt OPERATOR REFUSED domain amount-mismatch demo-ops the bank says so",
            "payment-attempt OPERATOR REFUSED domain payment-reference-used demo-ops the bank says"
                + " so",
            "paid CALLBACK APPLIED",
            "payment-attempt OPERATOR ALREADY_PAID domain demo-ops the bank says so",
            "payment-attempt OPERATOR REFUSED domain amount-mismatch demo-ops the bank says so",
            "payment-attempt OPERATOR REFUSED domain order-state-conflict demo-ops the bank says"
                + " so");
  }

  @Test
  void ordersOfAllTenantsAreFoundNewestFirst() {
    String from =
        site.acme()
            .get(Api.ORDERS + "/" + site.acme().newOrder())
            .send()
            .json()
            .getString("createdAt");
    String ours = site.acme().newOrder();
    String theirs = site.globex().newOrder();
    Settlement payment = Settlement.of(theirs);
    site.globex().pay(payment).send();
    String newest = site.acme().newOrder();
    String since = Api.ADMIN_ORDERS + "?createdAfter=" + from;
    assertThat(walk(since + "&limit=1")).containsSubsequence(newest, theirs, ours);
    assertThat(walk(since + "&limit=1&tenant=acme"))
        .containsSubsequence(newest, ours)
        .doesNotContain(theirs);
    assertThat(walk(since + "&limit=2&status=PAID")).contains(theirs).doesNotContain(ours, newest);
    assertThat(walk(since + "&tenant=acme&status=PAID&createdBefore=" + from)).isEmpty();
    String reference = Api.ADMIN_ORDERS + "?providerRef=" + payment.providerRef();
    assertThat(walk(reference)).containsExactly(theirs);
    assertThat(walk(reference + "&tenant=acme")).isEmpty();
    assertThat(
            operator
                .get(reference)
                .send()
                .json()
                .getJsonArray("items")
                .getJsonObject(0)
                .getString("tenant"))
        .isEqualTo("globex");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "limit=0",
        "limit=201",
        "status=paid",
        "tenant=%00",
        "providerRef=a%0Ab",
        "createdAfter=yesterday",
        "createdBefore=2020-01-01",
        "after=x"
      })
  void aWrongParameterOfTheSearchForOrdersIsInvalid(String query) {
    Answer answer = operator.get(Api.ADMIN_ORDERS + "?" + query).send();
    assertThat(answer.summary()).isEqualTo("400 invalid-parameter");
    assertThat(answer.json().getString("detail")).contains(query.substring(0, query.indexOf('=')));
  }

  @Test
  void onlyOperatorsMayReadAndDecide() {
    String order = site.acme().newOrder();
    String payment = kept.lost();
    for (Api other : List.of(site.acme(), site.globex())) {
      assertThat(calls(other, payment, order))
          .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("403 forbidden"));
    }
    assertThat(calls(site.as(null), payment, order))
        .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("401 unauthenticated"));
    assertThat(statusOf(payment)).isEqualTo("UNAPPLIED");
  }

  private List<Answer> calls(Api api, String payment, String order) {
    return List.of(
        api.get(Api.ADMIN_PAYMENTS).send(),
        api.get(Api.ADMIN_PAYMENTS + "/" + payment).send(),
        api.get(Api.ADMIN_ORDERS).send(),
        api.markPaid(Settlement.of(order)).send(),
        api.get(Api.ADMIN + "/orders/" + order).send(),
        api.get(Api.ADMIN + "/orders/" + order + "/history").send(),
        api.resolve(payment, Api.refund()).send(),
        api.resolve(payment, Api.refund()).key(id).send());
  }

  @Test
  void whatAnOperatorHasDecidedIsInTheAuditLogOfThePayment() {
    String payment = kept.lost();
    operator.resolve(payment, Api.refund()).send();
    operator.resolve(payment, Api.refund()).send();
    assertThat(operator.get(Api.ADMIN + "/audit?target=" + payment).send().items())
        .singleElement()
        .satisfies(
            entry -> {
              assertThat(entry.getString("actor")).isEqualTo("demo-ops");
              assertThat(entry.getString("action")).isEqualTo("PAYMENT_REFUNDED");
              assertThat(entry.getString("target")).isEqualTo(payment);
              assertThat(entry.getString("reason")).isEqualTo("sent back by hand");
            });
  }

  @Test
  void anOperatorsKeyIsItsOwn() {
    String payment = kept.lost();
    String other = "ops" + id.substring(3);
    ApiKeys.add(site.rows(), other, "ops-" + id, null, "ops");
    Answer first = operator.resolve(payment, Api.refund()).key(id).send();
    Answer replay = operator.resolve(payment, Api.refund()).key(id).send();
    assertThat(first.status()).isEqualTo(200);
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.body()).isEqualTo(first.body());
    assertThat(operator.resolve(payment, Api.applyTo("x")).key(id).send().summary())
        .isEqualTo("409 idempotency-key-reused");

    Answer ofAnother = site.as(other).resolve(payment, Api.refund()).key(id).send();
    assertThat(ofAnother.status()).isEqualTo(200);
    assertThat(ofAnother.isReplay()).isFalse();
    assertThat(ofAnother.json().getBoolean("alreadyResolved")).isTrue();
    assertThat(site.acme().order(TestArchive.sku(0), 1).key(id).send().status()).isEqualTo(201);
  }

  @Test
  void aKeyIsNoWayToOrdersForAnOperatorWithoutATenant() {
    String both = "both" + id.substring(4);
    ApiKeys.add(site.rows(), both, "both-" + id, null, "ops,orders,payments");
    assertThat(site.as(both).get(Api.ADMIN_PAYMENTS).send().status()).isEqualTo(200);
    assertThat(site.as(both).order(TestArchive.sku(0), 1).key(id).send().summary())
        .isEqualTo("403 forbidden");
    assertThat(
            site.rows()
                .count("SELECT COUNT(*) FROM idempotency_record WHERE idempotency_key = ?", id))
        .isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'note':'n'}                                        | action",
        "{'action':null,'note':'n'}                          | action",
        "{'action':7,'note':'n'}                             | action",
        "{'action':'APPLY','note':'n','orderId':'o'}         | action",
        "{'action':'forget','note':'n'}                      | action",
        "{'action':'refund'}                                 | note",
        "{'action':'refund','note':''}                       | note",
        "{'action':'refund','note':' n'}                     | note",
        "{'action':'refund','note':'a\\nb'}                  | note",
        "{'action':'refund','note':['n']}                    | note",
        "{'action':'refund','note':'n','orderId':'o'}        | orderId",
        "{'action':'dismiss','note':'n','amountMinor':1}     | amountMinor",
        "{'action':'refund','note':'n','amountMinor':1}      | refundRef",
        "{'action':'dismiss','note':'n','providerRef':null}  | providerRef",
        "{'action':'apply','note':'n'}                       | orderId",
        "{'action':'apply','note':'n','orderId':''}          | orderId",
        "{'action':'apply','note':'n','orderId':7}           | orderId",
        "{'action':'apply','note':'n','orderId':'o','more':1}| more",
        "{'action':'apply','note':'n','orderId':'o','providerRef':'r'}| amountMinor",
        "{'action':'apply','note':'n','orderId':'o','providerRef':'r','amountMinor':0,'currency':'EUR'}| amountMinor",
        "{'action':'apply','note':'n','orderId':'o','providerRef':'r','amountMinor':'1','currency':'EUR'}| amountMinor",
        "{'action':'apply','note':'n','orderId':'o','providerRef':'r','amountMinor':1,'currency':'XX'}| currency",
        "{'action':'apply','note':'n','orderId':'o','amountMinor':1,'currency':'EUR'}| providerRef"
      })
  void aWrongDecisionIsRefusedWithItsMember(String decision, String member) {
    Answer answer =
        operator.resolve(UUID.randomUUID().toString(), decision.replace('\'', '"')).send();
    assertThat(answer.summary()).isEqualTo("422 validation-failed");
    assertThat(answer.json().getJsonArray("errors").getValuesAs(JsonObject.class))
        .extracting(error -> error.getString("field"))
        .contains(member);
  }

  @Test
  void aNoteHasUpTo1024Characters() {
    String payment = kept.lost();
    String longest = Api.refund().replace("sent back by hand", "é".repeat(1024));
    assertThat(operator.resolve(payment, longest.replace("éé\"", "ééé\"")).send().summary())
        .isEqualTo("422 validation-failed");
    assertThat(operator.resolve(payment, longest).send().status()).isEqualTo(200);
    assertThat(read(payment).getJsonObject("resolution").getString("note"))
        .isEqualTo("é".repeat(1024));
  }

  @Test
  void whatIsMissingOrNoJsonIsToldSo() {
    String nobody = UUID.randomUUID().toString();
    assertThat(
            List.of(
                operator.get(Api.ADMIN_PAYMENTS + "/" + nobody).send(),
                operator.get(Api.ADMIN_PAYMENTS + "/no-id").send(),
                operator.resolve(nobody, Api.refund()).send(),
                operator.resolve("no-id", Api.refund()).send(),
                operator.resolve(nobody, Api.applyTo(site.acme().newOrder())).send()))
        .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("404 payment-not-found"));
    assertThat(operator.get(Api.ADMIN + "/orders/" + nobody).send().summary())
        .isEqualTo("404 order-not-found");
    assertThat(operator.get(Api.ADMIN + "/orders/" + nobody + "/history").send().summary())
        .isEqualTo("404 order-not-found");
    assertThat(operator.resolve(nobody, "{").send().summary()).isEqualTo("400 malformed-request");
  }

  @Test
  void dataThatAReadablePaymentHasIsNotToldAgain() {
    String decision =
        Api.applyTo(site.acme().newOrder())
            .replace("}", ",\"providerRef\":\"r\",\"amountMinor\":100,\"currency\":\"EUR\"}");
    String payment = kept.lost();
    Answer answer = operator.resolve(payment, decision).send();
    assertThat(answer.summary()).isEqualTo("422 validation-failed");
    assertThat(answer.json().getJsonArray("errors")).hasSize(3);
    assertThat(statusOf(payment)).isEqualTo("UNAPPLIED");
  }

  @Test
  void operatorsAtTwoNodesSettleOneOrderByAPayment() {
    Api elsewhere = bed.secondNode().as(Api.OPERATOR);
    for (int round = 0; round < ROUNDS; round++) {
      String payment = kept.lost();
      List<String> orders = Stream.generate(site.acme()::newOrder).limit(2).toList();
      CompletableFuture<Answer> one =
          operator.resolve(payment, Api.applyTo(orders.get(0))).sendWhileBusyAsync();
      CompletableFuture<Answer> two =
          elsewhere.resolve(payment, Api.applyTo(orders.get(1))).sendWhileBusyAsync();
      assertThat(List.of(one.join().summary(), two.join().summary()))
          .containsExactlyInAnyOrder("200", "409 payment-state-conflict");
      assertThat(orders.stream().mapToLong(site.rows()::payments).sum()).isOne();
    }
  }

  @Test
  void anOperatorAndALatePaymentOrACancellationHaveOneWinner() {
    Api elsewhere = bed.secondNode().acme();
    for (int round = 0; round < ROUNDS; round++) {
      String order = site.acme().newOrder();
      String payment = kept.lost();
      Call rival = round % 2 == 0 ? elsewhere.cancel(order) : elsewhere.pay(Settlement.of(order));
      CompletableFuture<Answer> late = rival.sendWhileBusyAsync();
      Answer decision = operator.resolve(payment, Api.applyTo(order)).sendWhileBusyAsync().join();
      List<String> ends = List.of(decision.summary(), late.join().summary());
      assertThat(ends).containsOnlyOnce("409 order-state-conflict");
      assertThat(site.rows().payments(order)).isLessThanOrEqualTo(1);
      assertThat(statusOf(payment)).isEqualTo(decision.status() == 200 ? "APPLIED" : "UNAPPLIED");
    }
  }

  private JsonObject read(String payment) {
    return operator.get(Api.ADMIN_PAYMENTS + "/" + payment).send().json();
  }

  private String statusOf(String payment) {
    return read(payment).getString("status");
  }
}
