package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.BooksClient.paymentFields;
import static org.justonce.it.compat.BooksClient.withReason;
import static org.justonce.it.compat.OrdersClient.json;
import static org.justonce.it.compat.Schema71Writer.BOOKKEEPER_KEY;
import static org.justonce.it.compat.Schema71Writer.CASHIER_KEY;
import static org.justonce.it.compat.UpgradeStubs.GIRO_PROVIDER;
import static org.justonce.it.compat.UpgradeStubs.WALLET_PROVIDER;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;

/**
 * Adds claims, part payments and every kind of correction to a release snapshot. A claim is a
 * payment that a shop or an operator recorded, and a report is a payment that its provider sent.
 *
 * <p>Each scenario has orders and payments of its own, and one test continues it. Their references
 * are the scenario's name, or that name with a suffix, as in {@code moved.from}.
 */
final class Schema71CorrectionsWriter {

  /** The value date of the part payment that waits for approval. */
  static final String VALUE_DATE = "2020-01-31";

  /** Justonce cannot call this provider, so operators send its refunds. */
  static final String PROVIDER_WITHOUT_URL = "other-pay";

  private static final String ALLOW_PARTIAL = "'partialPayments':true,";

  private final Schema55Writer writer;
  private final BooksClient books;
  private final OrdersClient orders;
  private final List<String> orderReferences = new ArrayList<>(List.of("closedDay.from"));

  /** The webhooks and commands that have no second effect, even under a new id. */
  private final List<JsonObject> repeatableRequests = new ArrayList<>();

  Schema71CorrectionsWriter(Schema55Writer writer, BooksClient books) {
    this.writer = writer;
    this.books = books;
    this.orders = books.orders();
  }

  void write(JsonObjectBuilder recordedValues) {
    place("closedDay.to", 1000);
    writeClaims();
    writeMerges();
    writeMoves();
    writeDebts();
    writeAssignments();
    writeRefundsFromElsewhere();
    writeWaitingApprovals();
    writeDecidedApprovals();

    JsonObject balances = balances();
    JsonArrayBuilder repeats = Json.createArrayBuilder();
    for (JsonObject request : repeatableRequests) {
      repeats.add(Json.createObjectBuilder(request).add("result", books.repeat(request)));
    }
    assertThat(balances()).as("the balances after the repeats").isEqualTo(balances);
    recordedValues.add("balances", balances).add("repeats", repeats);
  }

  private JsonObject balances() {
    JsonObjectBuilder balances = Json.createObjectBuilder();
    orderReferences.forEach(order -> balances.add(order, books.balance(order)));
    return balances.build();
  }

  private void writeClaims() {
    placeAndClaim("claimToConfirm", 1000, "claimToConfirm");
    placeAndClaim("claimToLower", 1000, "claimToLower");
    report("claimConfirmed", 1000, placeAndClaim("claimConfirmed", 1000, "claimConfirmed"));
    report("claimLowered", 900, placeAndClaim("claimLowered", 1000, "claimLowered"));
    report("claimRaised", 1200, placeAndClaim("claimRaised", 1000, "claimRaised"));
    place("claimRaised.excess", 200);
    placeAndClaim("claimContradicted", 1000, "claimContradicted");
    report("claimContradicted", 1000, place("claimContradicted.named", 1000));

    placeAndClaim("claimDismissed", 1000, "claimDismissed");
    String falseClaim = books.paymentOf("claimDismissed");
    correct("/payments/" + falseClaim + "/move", "");
    resolve(falseClaim, "'action':'dismiss'");

    String heldOrder = place("claimHeld", 1000, "'capture':'manual',");
    claim("claimHeld", "claimHeld", 1000);
    deliver(GIRO_PROVIDER, "authorized", "claimHeld", 1000, Map.of("orderId", heldOrder));
  }

  private void writeMerges() {
    recordTwice("toMerge", 1000, 1000);
    recordTwice("merged", 1000, 1000);
    merge("merged");
    recordTwice("mergedShort", 1000, 950);
    merge("mergedShort");
    recordTwice("mergedRefunded", 1000, 1000);
    merge("mergedRefunded");
    refundAndWait("mergedRefunded", 300);

    // The refund was requested under the claim's reference, which the merge replaces.
    recordTwice("mergedPending", 1000, 1000);
    writer.refund("mergedPending", 200, "slow");
    await("the provider's response")
        .until(() -> !books.refundOf("mergedPending").isNull("refundRef"));
    merge("mergedPending");

    String order = place("twoProviders", 1000);
    deliver(WALLET_PROVIDER, "settled", "twoProviders.wallet", 1000, Map.of("orderId", order));
    report("twoProviders", 1000, order);
    merge("twoProviders");
    Map<String, String> refund = Map.of("refundRef", "back-twoProviders");
    deliver(WALLET_PROVIDER, "refunded", "twoProviders.wallet", 200, refund);
    deliver(GIRO_PROVIDER, "refunded", "twoProviders", 200, refund);
  }

  private void writeMoves() {
    report("moved", 1000, place("moved.from", 1000));
    refundAndWait("moved.from", 300);
    correct(
        movePath("moved.from"),
        "'orderId':'%s','acceptDifference':true".formatted(place("moved.to", 1000)));
    report("movedOff", 1000, place("movedOff", 1000));
    correct(movePath("movedOff"), "");

    // A repeat of the first command would undo the second, so these are not repeatable.
    for (String scenario : List.of("markedRefunded", "reopened")) {
      place(scenario, 1000);
      report(scenario, 1000, "unknown");
      writer.send(CASHIER_KEY, resolutionPath(books.unapplied(scenario)), Api.refund());
    }
    correct("/payments/" + books.payment("REFUNDED", "reopened") + "/move", "");
  }

  private void writeDebts() {
    markPartlyPaid("writtenOff", 1000, 700);
    correct(writeOffPath("writtenOff"), "");
    markPartlyPaid("nearThreshold", 6000, 4000);
    String partlyPaid = place("partPayment", 1000);
    report("partPayment", 400, partlyPaid);
    resolve(
        books.unapplied("partPayment"),
        "'action':'apply','orderId':'%s','partPayment':true".formatted(partlyPaid));

    for (String scenario : List.of("lost", "lostWrittenOff")) {
      report(scenario, 1000, place(scenario, 1000));
      reportReversal("dispute-lost", scenario, 1000);
    }
    correct(writeOffPath("lostWrittenOff"), "");
    report("partLost", 400, place("partLost", 1000, ALLOW_PARTIAL));
    reportReversal("dispute-lost", "partLost", 400);
  }

  private void writeAssignments() {
    for (String scenario : List.of("divided", "dividedToFail")) {
      split(scenario, 1500);
      reportReversal("refunded", scenario, 300);
      assign(scenario, Map.of(scenario + ".a", 200, scenario + ".b", 100));
    }
    split("dividedDispute", 1500);
    reportReversal("disputed", "dividedDispute", 600);
    assign("dividedDispute", Map.of("dividedDispute.a", 400, "dividedDispute.b", 200));
    split("wholeDispute", 1500);
    reportReversal("dispute-lost", "wholeDispute", 1500);

    // The refund takes the unapplied 2.00 EUR, and the other 1.00 EUR is unassigned.
    split("unassigned", 1700);
    reportReversal("refunded", "unassigned", 300);

    split("reassigned", 1500);
    deliver(
        GIRO_PROVIDER,
        "refunded",
        "reassigned",
        300,
        Map.of("refundRef", "back-reassigned", "orderId", orders.id("reassigned.a")));
    assign("reassigned", Map.of("reassigned.b", 300));
  }

  /** Adds refunds that are pending in a provider's dashboard, and ones that operators send. */
  private void writeRefundsFromElsewhere() {
    recordTwice("dashboardMerged", 1000, 1000);
    merge("dashboardMerged");
    reportReversal("refund-pending", "dashboardMerged", 400);
    split("dashboardSplit", 1500);
    reportReversal("refund-pending", "dashboardSplit", 300);

    for (String scenario : List.of("byHandWaiting", "byHandDone", "byHandFailed")) {
      Map<String, String> order = Map.of("orderId", place(scenario, 1000));
      deliver(PROVIDER_WITHOUT_URL, "settled", scenario, 1000, order);
      writer.refund(scenario, 400, "damaged");
      await("an operator is needed")
          .until(() -> books.refundOf(scenario).getBoolean("needsOperator"));
    }
    recordRefundResult("byHandDone", "'outcome':'done','refundRef':'back-byHandDone'");
    recordRefundResult("byHandFailed", "'outcome':'failed'");
  }

  private void recordRefundResult(String order, String fields) {
    sendRepeatable(
        CASHIER_KEY, books.refundResolutionPath(order), "{'note':'statement'," + fields + "}", 200);
  }

  private void writeWaitingApprovals() {
    requestMove("waitingMove");
    recordTwice("waitingMerge", 6000, 6000);
    requestApproval("waitingMerge", mergePath("waitingMerge"), claimField("waitingMerge"));
    for (String scenario : List.of("waitingWriteOff", "outdatedWriteOff")) {
      report(scenario, 1000, place(scenario, 7000, ALLOW_PARTIAL));
      requestApproval(scenario, writeOffPath(scenario), "");
    }
    requestApproval(
        "waitingPartPayment",
        "/orders/" + place("waitingPartPayment", 9000) + "/payments",
        partPaymentFields("waitingPartPayment", 6000));

    report("waitingAssignment", 13_000, "several");
    approve(
        writer.send(
            Api.OPERATOR,
            resolutionPath(books.unapplied("waitingAssignment")),
            "{'note':'remittance advice',%s}"
                .formatted(splitFields("waitingAssignment", 7000, 6000))));
    reportReversal("refunded", "waitingAssignment", 5500);
    requestApproval(
        "waitingAssignment",
        books.assignmentPath("waitingAssignment.a"),
        books.sharesField(Map.of("waitingAssignment.a", 3000, "waitingAssignment.b", 2500)));
  }

  private void writeDecidedApprovals() {
    approve(requestMove("approvedMove"));
    writer.send(
        Schema39Writer.ACCOUNTANT_KEY,
        approvalPath(requestMove("rejectedMove")) + "/rejection",
        "{'reason':'the order was right'}");
  }

  private String place(String order, long totalMinor) {
    return place(order, totalMinor, "");
  }

  private String place(String order, long totalMinor, String fields) {
    orderReferences.add(order);
    return writer.place(order, totalMinor, fields);
  }

  private void deliver(
      String provider,
      String type,
      String providerRef,
      long amountMinor,
      Map<String, String> extraFields) {
    String webhookId = "books-" + repeatableRequests.size();
    String event = BooksClient.event(type, providerRef, amountMinor, extraFields);
    books.deliver(provider, webhookId, event);
    repeatableRequests.add(
        Json.createObjectBuilder()
            .add("provider", provider)
            .add("webhookId", webhookId)
            .add("body", event)
            .build());
  }

  private void report(String providerRef, long amountMinor, String orderId) {
    deliver(GIRO_PROVIDER, "settled", providerRef, amountMinor, Map.of("orderId", orderId));
  }

  /** Reports a refund or dispute that names no order. */
  private void reportReversal(String type, String scenario, long amountMinor) {
    deliver(
        GIRO_PROVIDER,
        type,
        scenario,
        amountMinor,
        BooksClient.reversalField(type, "back-" + scenario));
  }

  private void sendRepeatable(String apiKey, String path, String body, int expectedStatus) {
    writer.send(apiKey, path, body).assertStatus(expectedStatus);
    repeatableRequests.add(
        Json.createObjectBuilder()
            .add("apiKey", apiKey)
            .add("path", path)
            .add("body", json(body))
            .build());
  }

  private void claim(String order, String providerRef, long amountMinor) {
    sendRepeatable(
        Api.ACME,
        orders.path(order, "payments"),
        "{" + paymentFields(GIRO_PROVIDER, providerRef, amountMinor) + "}",
        201);
  }

  private String placeAndClaim(String order, long totalMinor, String providerRef) {
    String id = place(order, totalMinor);
    claim(order, providerRef, totalMinor);
    return id;
  }

  /** Pays an order by a claim. The provider reports the same money under another reference. */
  private void recordTwice(String scenario, long claimedMinor, long reportedMinor) {
    report(scenario, reportedMinor, placeAndClaim(scenario, claimedMinor, scenario + ".typed"));
  }

  private void refundAndWait(String order, int amountMinor) {
    writer.refund(order, amountMinor, "damaged");
    await("the refund").until(() -> orders.order(order).getInt("refundedMinor") == amountMinor);
  }

  private static String partPaymentFields(String providerRef, long amountMinor) {
    return "%s,'partPayment':true,'valueDate':'%s'"
        .formatted(paymentFields(GIRO_PROVIDER, providerRef, amountMinor), VALUE_DATE);
  }

  private void markPartlyPaid(String order, long totalMinor, long paidMinor) {
    sendRepeatable(
        CASHIER_KEY,
        Api.ADMIN_ORDERS + "/" + place(order, totalMinor) + "/payments",
        withReason(partPaymentFields(order, paidMinor)),
        201);
  }

  private static String resolutionPath(String paymentId) {
    return Api.ADMIN_PAYMENTS + "/" + paymentId + "/resolution";
  }

  private void resolve(String paymentId, String fields) {
    sendRepeatable(
        CASHIER_KEY, resolutionPath(paymentId), "{'note':'statement'," + fields + "}", 200);
  }

  /** Places the scenario's orders "a" and "b", and returns the fields of a split between them. */
  private String splitFields(String scenario, long firstMinor, long secondMinor) {
    return "'action':'split','shares':[{'orderId':'%s','amountMinor':%d},{'orderId':'%s','amountMinor':%d}]"
        .formatted(
            place(scenario + ".a", firstMinor),
            firstMinor,
            place(scenario + ".b", secondMinor),
            secondMinor);
  }

  /** Reports a transfer, and pays an order of 10.00 EUR and one of 5.00 EUR with it. */
  private void split(String scenario, long amountMinor) {
    report(scenario, amountMinor, "several");
    resolve(books.unapplied(scenario), splitFields(scenario, 1000, 500));
  }

  private void correct(String adminPath, String fields) {
    sendRepeatable(BOOKKEEPER_KEY, Api.ADMIN + adminPath, withReason(fields), 200);
  }

  private String mergePath(String scenario) {
    return "/payments/" + books.unapplied(scenario) + "/merge";
  }

  private String claimField(String order) {
    return "'paymentId':'" + books.paymentOf(order) + "'";
  }

  private void merge(String scenario) {
    correct(mergePath(scenario), claimField(scenario));
  }

  private String movePath(String order) {
    return "/payments/" + books.paymentOf(order) + "/move";
  }

  private String writeOffPath(String order) {
    return "/orders/" + orders.id(order) + "/write-off";
  }

  private void assign(String scenario, Map<String, Integer> amountsMinorByOrder) {
    correct(books.assignmentPath(scenario + ".a"), books.sharesField(amountsMinorByOrder));
  }

  private Answer requestApproval(String scenario, String adminPath, String fields) {
    Answer request =
        writer.send(Api.OPERATOR, Api.ADMIN + adminPath, withReason(fields)).assertStatus(202);
    writer.recordApproval(scenario, request);
    return request;
  }

  private Answer requestMove(String scenario) {
    report(scenario, 6000, place(scenario + ".from", 6000));
    return requestApproval(
        scenario,
        movePath(scenario + ".from"),
        "'orderId':'" + place(scenario + ".to", 6000) + "'");
  }

  private static String approvalPath(Answer request) {
    return Schema39Writer.APPROVALS + request.json().getString("id");
  }

  private void approve(Answer request) {
    writer
        .send(Schema39Writer.ACCOUNTANT_KEY, approvalPath(request) + "/approval", "")
        .assertStatus(200);
  }
}
