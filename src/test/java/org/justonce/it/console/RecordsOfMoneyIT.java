package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests entering money that has moved without Justonce, by the admin API and in the console. */
@Tag("landing")
class RecordsOfMoneyIT {

  private final String earlierDay = LocalDate.now(ZoneOffset.UTC).minusDays(2).toString();
  private final String reference = UUID.randomUUID().toString().substring(0, 13);
  private final String bank = "bank-" + reference.substring(0, 8);
  private final Site app;
  private final Api operator;
  private final ConsolePages console;
  private final ConsoleFixtures fixtures;
  private final String order;

  RecordsOfMoneyIT(TestBed bed) {
    app = bed.onPostgres();
    operator = app.as(Api.OPERATOR);
    console = ConsolePages.of(app, Api.OPERATOR);
    fixtures = new ConsoleFixtures(app);
    order = fixtures.placeOrder("A-" + reference, 5000);
  }

  /** Sends JSON with single quotes, in which $ref, $bank and $day stand for this test's values. */
  private Answer post(String path, String body) {
    String json =
        body.replace("$ref", reference).replace("$bank", bank).replace("$day", earlierDay);
    return operator.post(Api.ADMIN + path, json.replace('\'', '"')).send();
  }

  private JsonObject readOrder() {
    return operator.get(Api.ADMIN_ORDERS + "/" + order).send().json();
  }

  private JsonObject firstRefund() {
    return operator.get(Api.ADMIN_ORDERS + "/" + order + "/refunds").send().items().get(0);
  }

  private List<String> journalOfBank() {
    return operator
        .get(Api.ADMIN + "/journal?valueTo=" + earlierDay + "&provider=" + bank)
        .send()
        .items()
        .stream()
        .map(
            entry ->
                entry.getString("kind")
                    + " "
                    + entry.getInt("amountMinor")
                    + " "
                    + entry.getString("valueDate").equals(earlierDay))
        .toList();
  }

  @Test
  void aShopsPaymentAndARefundByBankHaveTheirValueDateAndTheRefundIsTakenBack() {
    String report =
        "{\"provider\":\"%s\",\"providerRef\":\"in\",\"amountMinor\":5000,\"currency\":\"EUR\",\"valueDate\":\"%s\"}";
    app.acme()
        .post(Api.ORDERS + "/" + order + "/payments", report.formatted(bank, earlierDay))
        .send()
        .assertStatus(201);
    String path =
        "/payments/"
            + readOrder().getJsonArray("payments").getJsonObject(0).getString("id")
            + "/resolution";
    String refund =
        "{'action':'refund','note':'by bank','refundRef':'out','amountMinor':400,'valueDate':'$day'}";

    assertThat(post(path, refund).assertStatus(200).json().getBoolean("alreadyResolved")).isFalse();
    assertThat(post(path, refund).assertStatus(200).json().getBoolean("alreadyResolved")).isTrue();
    assertThat(readOrder().getInt("refundedMinor")).isEqualTo(400);
    String resolution = "/refunds/" + firstRefund().getString("id") + "/resolution";
    assertThat(post(resolution, "{'outcome':'failed','note':'no'}").summary())
        .isEqualTo("409 refund-state-conflict");
    post(resolution, "{'outcome':'taken-back','note':'never sent'}").assertStatus(200);

    assertThat(journalOfBank())
        .containsExactly("PAYMENT 5000 true", "REFUND -400 true", "REVERSAL 400 true");
  }

  @Test
  void invalidRecordsAreRejected() {
    String path = "/payments/" + fixtures.reportPayment(reference, order, 5000) + "/resolution";
    assertThat(
            List.of(
                post(path, "{'action':'refund','note':'x','amountMinor':400}"),
                post(path, "{'action':'refund','note':'x','amountMinor':0,'refundRef':'out'}"),
                post(path, "{'action':'refund','note':'x','provider':'Not A Name'}"),
                post(path, "{'action':'refund','note':'x','valueDate':'2999-01-01'}"),
                post(path, "{'action':'dismiss','note':'x','valueDate':'$day'}"),
                post(
                    "/refunds/none/resolution",
                    "{'outcome':'failed','note':'x','provider':'bank'}"),
                post(
                    "/payments",
                    "{'provider':'$bank','amountMinor':1,'currency':'EUR','reason':'x'}"),
                post("/orders/" + order + "/write-off", "{'reason':'x','uncollectable':'yes'}")))
        .map(Answer::summary)
        .containsOnly("422 validation-failed");
    assertThat(post(path, "{'action':'refund','note':'x'}").summary())
        .isEqualTo("409 payment-state-conflict");
  }

  @Test
  void aPaymentWithoutAnOrderIsRecordedOnceByConsoleOrApi() {
    Map<String, String> fields =
        Map.of(
            "newProvider",
            bank,
            "newReference",
            reference,
            "newAmount",
            "150.00",
            "newCurrency",
            "eur",
            "valueDate",
            earlierDay,
            "newReason",
            "statement");
    String body =
        "{'provider':'$bank','providerRef':'$ref%s','amountMinor':15000,'currency':'EUR','reason':'statement'}";

    Answer recorded = console.submit("payments.xhtml", "payment", "do", fields).assertStatus(302);

    JsonObject payment = post("/payments", body.formatted("")).assertStatus(200).json();
    assertThat(payment.getString("status")).isEqualTo("UNAPPLIED");
    assertThat(recorded.header("Location")).asString().contains(payment.getString("id"));
    assertThat(journalOfBank()).containsExactly("PAYMENT 15000 true");
    post("/payments", body.formatted("-2")).assertStatus(201);
  }

  @Test
  void aRefundIsRecordedCorrectedTakenBackAndSentAnotherWayInTheConsole() {
    String payment = "payment.xhtml?id=" + fixtures.reportPayment(reference, order, 5000);
    console
        .submit(
            payment,
            "return",
            "refund",
            Map.of(
                "refundAmount",
                "4.00",
                "refundRef",
                "typo",
                "sentBy",
                bank,
                "return:reason",
                "by bank"))
        .assertStatus(302);
    String refund = "refund.xhtml?id=" + firstRefund().getString("id");
    assertThat(console.read(payment)).contains("typo", "sent by " + bank);

    console
        .submit(
            refund,
            "decision",
            "done",
            Map.of("decision:reference", "T-1", "decision:reason", "mistyped"))
        .assertStatus(302);
    assertThat(console.read(refund))
        .contains("T-1", "Sent by " + bank, "no provider has confirmed it");
    console
        .submit(refund, "takeBack", "do", Map.of("takeBack:reason", "not yet"))
        .assertStatus(302);
    assertThat(readOrder().getInt("refundedMinor")).isZero();
    console
        .submit(
            refund,
            "decision",
            "done",
            Map.of("sentBy", bank, "valueDate", earlierDay, "decision:reason", "sent"))
        .assertStatus(302);

    assertThat(journalOfBank()).containsExactly("REFUND -400 true");
    assertThat(console.read("refunds.xhtml")).containsOnlyOnce("A-" + reference);
  }

  @Test
  void anInvoiceEndsAsUncollectableInTheConsole() {
    String page = "order.xhtml?id=" + order;

    console
        .submit(page, "writeOff", "uncollectable", Map.of("writeOff:reason", "insolvent"))
        .assertStatus(302);

    assertThat(readOrder().getString("status")).isEqualTo("CANCELLED");
    assertThat(console.read(page)).contains("€50.00 written off", "Mark as paid");
  }

  @Test
  void theAdviceOnASecondPaymentFollowsWhatTheOrderHolds() {
    String own = fixtures.reportPayment(reference, order, 5000);
    String second = "payment.xhtml?id=" + fixtures.reportPayment("again-" + reference, order, 5000);
    assertThat(console.read(second)).contains("Refund it otherwise");
    Map<String, String> refund =
        Map.of("refund:refundAmount", "50", "refund:refundReason", "twice");
    assertThat(console.submitOnce("order.xhtml?id=" + order, "refund", "do", refund).text())
        .contains("refund that one instead");

    post(
            "/payments/" + own + "/resolution",
            "{'action':'refund','note':'twice','refundRef':'re-$ref'}")
        .assertStatus(200);

    assertThat(console.read(second))
        .contains("holds only €0.00 of €50.00")
        .doesNotContain("Refund it otherwise");
    assertThat(
            console.submitOnce(second, "return", "refund", Map.of("return:reason", "twice")).text())
        .containsPattern("(?s)<dialog.*holds only");
  }
}
