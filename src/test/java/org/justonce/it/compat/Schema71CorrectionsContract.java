package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.BooksClient.MAX_PAGE_SIZE;
import static org.justonce.it.compat.BooksClient.entriesOf;
import static org.justonce.it.compat.BooksClient.paymentFields;
import static org.justonce.it.compat.BooksClient.withReason;
import static org.justonce.it.compat.OrdersClient.json;
import static org.justonce.it.compat.Schema71CorrectionsWriter.PROVIDER_WITHOUT_URL;
import static org.justonce.it.compat.Schema71Writer.CONTROLLER_KEY;
import static org.justonce.it.compat.UpgradeStubs.GIRO_PROVIDER;
import static org.justonce.it.compat.UpgradeStubs.WALLET_PROVIDER;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.TestBed;

/**
 * Extends the upgrade tests to the scenarios that {@link Schema71CorrectionsWriter} stored. Each
 * test continues one scenario, and checks its balances and the journal entries that are added.
 */
abstract class Schema71CorrectionsContract extends Schema55Contract {

  final BooksClient books;

  /** The journal as an accounting system read it from the release. */
  final List<JsonObject> recordedPages;

  Schema71CorrectionsContract(
      TestBed bed, ReleasedData data, String name, Consumer<Rows> beforeStart) {
    super(bed, data, name, beforeStart);
    books = new BooksClient(orders);
    recordedPages = recordedValues.getJsonArray("journalPages").getValuesAs(JsonObject.class);
  }

  /** Version 1.2.0 books the refund that exceeds a split's remainder on the only order. */
  @Override
  Map<String, String> refundedStatesThatDiffer() {
    return Map.of("shareReduced", "PAID +1000 -1000");
  }

  /** Returns the cursor behind the last entry that the release has shown. */
  String lastRecordedCursor() {
    return recordedPages.get(recordedPages.size() - 1).getString("cursor");
  }

  List<JsonObject> newEntries() {
    return entriesOf(books.journalPages(lastRecordedCursor(), MAX_PAGE_SIZE));
  }

  /** Asserts all new entries of a scenario, each as "kind amount order", in any sequence. */
  void assertNewEntries(String scenario, String... expected) {
    assertThat(newEntries())
        .filteredOn(entry -> belongsTo(scenario, entry))
        .map(Schema71CorrectionsContract::describe)
        .as("the new journal entries of " + scenario)
        .containsExactlyInAnyOrder(expected);
  }

  static boolean belongsTo(String scenario, JsonObject entry) {
    return Stream.of("providerRef", "orderReference")
        .map(field -> entry.getString(field, ""))
        .anyMatch(reference -> reference.equals(scenario) || reference.startsWith(scenario + "."));
  }

  private static String describe(JsonObject entry) {
    return "%s %d %s"
        .formatted(
            entry.getString("kind"),
            entry.getInt("amountMinor") + entry.getInt("writtenOffMinor"),
            entry.getString("orderReference", "unapplied"));
  }

  /** Asserts the balances of a scenario's two orders, which have these suffixes. */
  private void assertBalances(String scenario, Map<String, String> expectedBySuffix) {
    expectedBySuffix.forEach(
        (suffix, expected) ->
            assertThat(books.balance(scenario + "." + suffix))
                .as("%s.%s", scenario, suffix)
                .isEqualTo(expected));
  }

  void awaitBalance(String order, String expected) {
    await(order).untilAsserted(() -> assertThat(books.balance(order)).isEqualTo(expected));
  }

  private String submit(String adminPath, String fields) {
    return books.post(CONTROLLER_KEY, Api.ADMIN + adminPath, withReason(fields));
  }

  private String move(String order, String fields) {
    return submit("/payments/" + books.paymentOf(order) + "/move", fields);
  }

  private String markPaid(String order, String providerRef, int amountMinor) {
    return submit(
        "/orders/" + orders.id(order) + "/payments",
        paymentFields(GIRO_PROVIDER, providerRef, amountMinor));
  }

  private String apply(String providerRef, String order) {
    return books.post(
        CONTROLLER_KEY,
        Api.ADMIN_PAYMENTS + "/" + books.unapplied(providerRef) + "/resolution",
        Api.applyTo(orders.id(order)));
  }

  private String report(String providerRef, int amountMinor, String order) {
    return orders.sendPaymentWebhook(
        GIRO_PROVIDER, "settled", providerRef, amountMinor, Map.of("orderId", orders.id(order)));
  }

  /** Reports a change of the refund or dispute that the scenario already has. */
  private void reportReversal(String type, String scenario, int amountMinor) {
    orders.sendPaymentWebhook(
        GIRO_PROVIDER,
        type,
        scenario,
        amountMinor,
        BooksClient.reversalField(type, "back-" + scenario));
  }

  private List<String> eventTypes(String order) {
    return orders.events(order).stream().map(event -> event.split(" ", 2)[1]).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "claimConfirmed, claimConfirmed, 1000, PAID paid=1000 refunded=1000",
    "claimLowered, claimLowered, 900, PAID paid=900 refunded=900 owed=100",
    "merged, merged, 1000, PAID paid=1000 refunded=1000",
    "mergedShort, mergedShort, 950, PAID paid=950 refunded=950 owed=50",
    "mergedRefunded, mergedRefunded, 700, PAID paid=1000 refunded=1000",
    "moved.to, moved, 700, PAID paid=1000 refunded=1000",
    "divided.a, divided, 800, PAID paid=1000 refunded=1000",
    "reassigned.b, reassigned, 200, PAID paid=500 refunded=500",
    "approvedMove.to, approvedMove, 6000, PAID paid=6000 refunded=6000"
  })
  void whatIsLeftOfACorrectedPaymentIsRefundedUnderItsProvidersReference(
      String order, String providerRef, int refundableMinor, String balance) {
    refundExactBalance(order, refundableMinor);

    awaitBalance(order, balance);
    assertThat(stubs.cardProvider().callsAbout(orders.id(order)))
        .containsExactly("refund " + refundableMinor + " " + providerRef);
    assertNewEntries(providerRef, "REFUND -" + refundableMinor + " " + order);
  }

  @Test
  void aMessageConfirmsAnOpenClaimWithoutASecondPayment() {
    String order = "claimToConfirm";
    try (PaymentQueue queue = PaymentQueue.at(server.setup().brokerUrl())) {
      queue.send(
          order, new Settlement(GIRO_PROVIDER, order, orders.id(order), 1000, "EUR").asEvent());
    }

    await()
        .untilAsserted(
            () ->
                assertThat(
                        books.receiptOf(order).getJsonArray("parts").getValuesAs(JsonObject.class))
                    .extracting(part -> part.getString("claim"))
                    .containsExactly("CONFIRMED"));
    assertThat(books.balance(order)).isEqualTo("PAID paid=1000");
    // The message is dated before the claim, so the amount moves to that value date.
    assertNewEntries(order, "ALLOCATION -1000 " + order, "ALLOCATION 1000 " + order);
  }

  @Test
  void aSmallerReportLowersAnOpenClaim() {
    assertThat(report("claimToLower", 900, "claimToLower")).isEqualTo("ALREADY_PAID");

    assertThat(books.balance("claimToLower")).isEqualTo("PAID paid=900 owed=100");
    assertNewEntries("claimToLower", "REVERSAL -100 claimToLower");
  }

  @Test
  void theExcessOfAReportOverItsClaimCanBeApplied() {
    assertThat(apply("claimRaised", "claimRaised.excess")).isEqualTo("200");

    assertThat(books.balance("claimRaised")).isEqualTo("PAID paid=1000");
    assertThat(books.balance("claimRaised.excess")).isEqualTo("PAID paid=200");
    assertNewEntries(
        "claimRaised", "ALLOCATION -200 unapplied", "ALLOCATION 200 claimRaised.excess");
  }

  @Test
  void aClaimOfMoneyThatIsOnlyHeldIsRefundableOnceItIsCaptured() {
    assertThat(post("claimHeld", "refunds", "{'amountMinor':1}")).isEqualTo("422 refund-too-high");

    assertThat(report("claimHeld", 1000, "claimHeld")).isEqualTo("ALREADY_PAID");

    assertThat(orders.state("claimHeld")).isEqualTo("PAID CAPTURED +1000 -0");
    refundExactBalance("claimHeld", 1000);
    awaitBalance("claimHeld", "PAID paid=1000 refunded=1000");
    assertNewEntries("claimHeld", "REFUND -1000 claimHeld");
  }

  @Test
  void anOrderWhoseClaimWasDismissedIsPaidAgainWithoutASecondEvent() {
    assertThat(markPaid("claimDismissed", "claimDismissed", 1000)).isEqualTo("201");

    assertThat(books.balance("claimDismissed")).isEqualTo("PAID paid=1000");
    assertThat(eventTypes("claimDismissed")).containsExactly("order.placed", "order.paid");
    assertNewEntries("claimDismissed", "PAYMENT 1000 claimDismissed");
  }

  @ParameterizedTest
  @CsvSource({"toMerge, POSSIBLY_SAME_MONEY", "claimContradicted, CLAIM_CONTRADICTED"})
  void aClaimAndAReportThatTheMoneyCheckListsCanBeMerged(String scenario, String finding) {
    String report = books.unapplied(scenario);
    assertThat(findingsAbout(report)).containsExactly(finding);

    assertThat(
            submit(
                "/payments/" + report + "/merge",
                "'paymentId':'" + books.paymentOf(scenario) + "'"))
        .isEqualTo("200");

    assertThat(findingsAbout(report)).isEmpty();
    assertIsOneReceipt(scenario, 1000);
  }

  private List<String> findingsAbout(String paymentId) {
    return orders
        .getAdminJson("/money/check")
        .getJsonArray("findings")
        .getValuesAs(JsonObject.class)
        .stream()
        .filter(finding -> paymentId.equals(finding.getString("paymentId", null)))
        .map(finding -> finding.getString("type"))
        .toList();
  }

  /** Asserts that a merge has left the money once, in the receipt and in the journal. */
  private void assertIsOneReceipt(String scenario, int amountMinor) {
    JsonObject receipt = books.receiptOf(scenario);
    assertThat(receipt.getString("providerRef")).isEqualTo(scenario);
    assertThat(receipt.getInt("amountMinor")).isEqualTo(amountMinor);
    assertThat(books.balance(scenario)).isEqualTo("PAID paid=" + amountMinor);
    assertThat(
            newEntries().stream()
                .filter(entry -> belongsTo(scenario, entry))
                .mapToInt(entry -> entry.getInt("amountMinor"))
                .sum())
        .as("the sum of the new journal entries")
        .isEqualTo(-amountMinor);
  }

  @Test
  void aRefundThatWasPendingDuringAMergeIsCompletedByItsWebhook() {
    orders.sendPaymentWebhook(
        GIRO_PROVIDER,
        "refunded",
        "mergedPending",
        200,
        Map.of("refundRef", books.refundOf("mergedPending").getString("refundRef")));

    assertThat(orders.adminItems("/orders/" + orders.id("mergedPending") + "/refunds"))
        .extracting(refund -> refund.getString("status"))
        .containsExactly("DONE");
    assertThat(books.balance("mergedPending")).isEqualTo("PAID paid=1000 refunded=200");
    assertThat(stubs.cardProvider().callsAbout(orders.id("mergedPending"))).isEmpty();
    assertNewEntries("mergedPending", "REFUND -200 mergedPending");
  }

  @Test
  void aRefundThatBothProvidersOfAMergedPaymentReportCountsOnce() {
    Map<String, String> refund = Map.of("refundRef", "second-of-twoProviders");
    orders.sendPaymentWebhook(GIRO_PROVIDER, "refunded", "twoProviders", 100, refund);
    orders.sendPaymentWebhook(WALLET_PROVIDER, "refunded", "twoProviders.wallet", 100, refund);
    refundExactBalance("twoProviders", 700);

    awaitBalance("twoProviders", "PAID paid=1000 refunded=1000");
    assertThat(stubs.cardProvider().callsAbout(orders.id("twoProviders")))
        .containsExactly("refund 700 twoProviders.wallet");
    assertNewEntries("twoProviders", "REFUND -100 twoProviders", "REFUND -700 twoProviders");
  }

  @Test
  void theOrderThatAPaymentHasLeftCannotRefundIt() {
    assertThat(post("moved.from", "refunds", "{'amountMinor':1}")).isEqualTo("422 refund-too-high");
  }

  @Test
  void aPaymentThatWasMovedToNoOrderCanBeAppliedAgain() {
    assertThat(apply("movedOff", "movedOff")).isEqualTo("200");

    assertThat(books.balance("movedOff")).isEqualTo("PAID paid=1000");
    assertThat(eventTypes("movedOff")).containsExactly("order.placed", "order.paid");
    assertNewEntries("movedOff", "ALLOCATION -1000 unapplied", "ALLOCATION 1000 movedOff");
  }

  @Test
  void aPaymentOfAClosedDayIsMovedWithItsRefund() {
    String fields = "'orderId':'%s','acceptDifference':true".formatted(orders.id("closedDay.to"));
    assertThat(move("closedDay.from", fields)).isEqualTo("200");

    assertBalances(
        "closedDay",
        Map.of("from", "PAID owed=1000", "to", "PAID paid=1000 refunded=300 writtenOff=300"));
    assertNewEntries(
        "closedDay",
        "ALLOCATION -1000 closedDay.from",
        "ALLOCATION 1000 closedDay.to",
        "ALLOCATION 300 closedDay.from",
        "ALLOCATION -300 closedDay.to",
        "WRITE_OFF 300 closedDay.to");
  }

  @Test
  void aReopenedPaymentCanBeApplied() {
    assertThat(apply("reopened", "reopened")).isEqualTo("200");

    assertThat(books.balance("reopened")).isEqualTo("PAID paid=1000");
    assertNewEntries("reopened", "ALLOCATION -1000 unapplied", "ALLOCATION 1000 reopened");
  }

  @Test
  void aPaymentThatWasMarkedAsRefundedCanBeReopened() {
    String payment = books.payment("REFUNDED", "markedRefunded");

    assertThat(submit("/payments/" + payment + "/move", "")).isEqualTo("200");

    assertThat(books.unapplied("markedRefunded")).isEqualTo(payment);
    assertNewEntries("markedRefunded", "REVERSAL 1000 unapplied");
  }

  @Test
  void aLatePaymentReversesAWriteOff() {
    assertThat(markPaid("writtenOff", "writtenOff.rest", 300)).isEqualTo("201");

    assertThat(books.balance("writtenOff")).isEqualTo("PAID paid=1000");
    assertNewEntries("writtenOff", "PAYMENT 300 writtenOff", "WRITE_OFF -300 writtenOff");
  }

  @Test
  void aDisputeThatIsWonAfterAllReversesTheWriteOffOfItsDebt() {
    reportReversal("dispute-won", "lostWrittenOff", 1000);

    assertThat(books.balance("lostWrittenOff")).isEqualTo("PAID paid=1000");
    assertNewEntries(
        "lostWrittenOff", "REVERSAL 1000 lostWrittenOff", "WRITE_OFF -1000 lostWrittenOff");
  }

  @Test
  void theDebtOfALostDisputeCanBeWrittenOff() {
    assertThat(submit("/orders/" + orders.id("lost") + "/write-off", "")).isEqualTo("200");

    assertThat(books.balance("lost")).isEqualTo("PAID paid=1000 disputed=1000 writtenOff=1000");
    assertNewEntries("lost", "WRITE_OFF 1000 lost");
  }

  @ParameterizedTest
  @CsvSource({"partPayment, 600, PAID paid=1000", "partLost, 1000, PAID paid=1400 disputed=400"})
  void aPartlyPaidOrderIsPaidByWhatIsDue(String order, int dueMinor, String balance) {
    assertThat(report(order + ".rest", dueMinor, order)).isEqualTo("APPLIED");

    assertThat(books.balance(order)).isEqualTo(balance);
    assertThat(eventTypes(order)).containsOnlyOnce("order.paid");
    assertNewEntries(order, "PAYMENT " + dueMinor + " " + order);
  }

  @Test
  void aPartPaymentBeforeTheUpgradeCountsTowardsItsOrdersThreshold() {
    assertThat(submit("/orders/" + orders.id("nearThreshold") + "/write-off", "")).isEqualTo("202");

    assertThat(books.balance("nearThreshold")).isEqualTo("INVENTORY_RESERVED paid=4000 due=2000");
  }

  @Test
  void aDividedRefundThatFailsGivesEachOrderItsShareBack() {
    reportReversal("refund-failed", "dividedToFail", 300);

    assertBalances("dividedToFail", Map.of("a", "PAID paid=1000", "b", "PAID paid=500"));
    assertThat(eventTypes("dividedToFail.b"))
        .containsExactly("order.placed", "order.paid", "order.refunded", "order.refund-failed");
    assertNewEntries(
        "dividedToFail", "REVERSAL 200 dividedToFail.a", "REVERSAL 100 dividedToFail.b");
  }

  @Test
  void aDividedDisputeBlocksRefundsAndIsLostInItsShares() {
    assertThat(post("dividedDispute.b", "refunds", "{'amountMinor':1}"))
        .isEqualTo("422 refund-too-high");

    reportReversal("dispute-lost", "dividedDispute", 600);

    assertBalances(
        "dividedDispute",
        Map.of(
            "a", "PAID paid=1000 disputed=400 owed=400",
            "b", "PAID paid=500 disputed=200 owed=200"));
    assertNewEntries("dividedDispute");
  }

  @Test
  void aLostDisputeOfAWholeTransferIsWonForAllItsOrders() {
    reportReversal("dispute-won", "wholeDispute", 1500);

    assertBalances("wholeDispute", Map.of("a", "PAID paid=1000", "b", "PAID paid=500"));
    assertNewEntries("wholeDispute", "REVERSAL 1000 wholeDispute.a", "REVERSAL 500 wholeDispute.b");
  }

  @Test
  void anUnassignedRefundBlocksItsReceiptUntilItIsAssigned() {
    assertThat(move("unassigned.a", "")).isEqualTo("409 payment-state-conflict");

    assertThat(
            submit(
                books.assignmentPath("unassigned.a"),
                books.sharesField(Map.of("unassigned.a", 100, "unassigned.b", 200))))
        .isEqualTo("200");

    assertThat(books.receiptOf("unassigned.a").getInt("unassignedMinor")).isZero();
    assertBalances(
        "unassigned",
        Map.of("a", "PAID paid=1000 refunded=100", "b", "PAID paid=500 refunded=200"));
    assertNewEntries(
        "unassigned",
        "ALLOCATION 200 unapplied",
        "ALLOCATION 100 unapplied",
        "ALLOCATION -100 unassigned.a",
        "ALLOCATION -200 unassigned.b");
  }

  @Test
  void aRefundThatIsPendingInADashboardLimitsRefundsOfAMergedPayment() {
    refundExactBalance("dashboardMerged", 600);
    awaitBalance("dashboardMerged", "PAID paid=1000 refunded=600");

    reportReversal("refunded", "dashboardMerged", 400);

    assertThat(books.balance("dashboardMerged")).isEqualTo("PAID paid=1000 refunded=1000");
    assertNewEntries(
        "dashboardMerged", "REFUND -600 dashboardMerged", "REFUND -400 dashboardMerged");
  }

  @Test
  void aRefundThatIsPendingInADashboardKeepsAShareFromBeingMoved() {
    assertThat(move("dashboardSplit.b", "")).isEqualTo("409 payment-state-conflict");

    reportReversal("refund-failed", "dashboardSplit", 300);

    assertThat(move("dashboardSplit.b", "")).isEqualTo("200");
    assertNewEntries(
        "dashboardSplit", "ALLOCATION -500 dashboardSplit.b", "ALLOCATION 500 unapplied");
  }

  @Test
  void theResultOfARefundThatWaitedForAnOperatorCanBeRecorded() {
    String path = books.refundResolutionPath("byHandWaiting");

    assertThat(books.post(CONTROLLER_KEY, path, json("{'outcome':'done','note':'sent'}")))
        .isEqualTo("200");

    assertThat(books.balance("byHandWaiting")).isEqualTo("PAID paid=1000 refunded=400");
    assertNewEntries("byHandWaiting", "REFUND -400 byHandWaiting");
  }

  @Test
  void aRefundThatAnOperatorRecordedIsNotBookedAgainWhenItsProviderReportsIt() {
    orders.sendPaymentWebhook(
        PROVIDER_WITHOUT_URL,
        "refunded",
        "byHandDone",
        400,
        Map.of("refundRef", "back-byHandDone"));

    assertThat(books.balance("byHandDone")).isEqualTo("PAID paid=1000 refunded=400");
    assertNewEntries("byHandDone");
  }

  @Test
  void aRefundThatAnOperatorMarkedAsFailedLeavesThePaymentRefundable() {
    refundExactBalance("byHandFailed", 1000);
  }

  @Test
  void aMoveThatWaitedForApprovalIsCarriedOutOnce() {
    approveTwice("waitingMove");

    assertBalances("waitingMove", Map.of("from", "PAID owed=6000", "to", "PAID paid=6000"));
    assertNewEntries(
        "waitingMove", "ALLOCATION -6000 waitingMove.from", "ALLOCATION 6000 waitingMove.to");
  }

  @Test
  void aMergeThatWaitedForApprovalIsCarriedOutOnce() {
    approveTwice("waitingMerge");

    assertIsOneReceipt("waitingMerge", 6000);
  }

  @Test
  void aWriteOffThatWaitedForApprovalIsCarriedOutOnce() {
    approveTwice("waitingWriteOff");

    assertThat(books.balance("waitingWriteOff")).isEqualTo("PAID paid=1000 writtenOff=6000");
    assertNewEntries("waitingWriteOff", "WRITE_OFF 6000 waitingWriteOff");
  }

  @Test
  void anAssignmentThatWaitedForApprovalIsCarriedOutOnce() {
    approveTwice("waitingAssignment");

    assertBalances(
        "waitingAssignment",
        Map.of("a", "PAID paid=7000 refunded=3000", "b", "PAID paid=6000 refunded=2500"));
    assertNewEntries(
        "waitingAssignment",
        "ALLOCATION 5500 unapplied",
        "ALLOCATION -3000 waitingAssignment.a",
        "ALLOCATION -2500 waitingAssignment.b");
  }

  @Test
  void aPartPaymentThatWaitedForApprovalIsBookedOnceWithItsValueDate() {
    approveTwice("waitingPartPayment");

    assertThat(books.balance("waitingPartPayment"))
        .isEqualTo("INVENTORY_RESERVED paid=6000 due=3000");
    assertThat(newEntries())
        .filteredOn(entry -> belongsTo("waitingPartPayment", entry))
        .map(entry -> describe(entry) + " " + entry.getString("valueDate"))
        .containsExactly("PAYMENT 6000 waitingPartPayment " + Schema71CorrectionsWriter.VALUE_DATE);
  }

  @Test
  void aWaitingWriteOffFailsIfItWouldBookAnotherAmountThanItShowed() {
    assertThat(report("outdatedWriteOff.more", 500, "outdatedWriteOff")).isEqualTo("APPLIED");

    assertThat(approve(Schema39Writer.ACCOUNTANT_KEY, "outdatedWriteOff").summary())
        .isEqualTo("409 approval-state-conflict");

    assertThat(books.balance("outdatedWriteOff"))
        .isEqualTo("INVENTORY_RESERVED paid=1500 due=5500");
  }

  @Test
  void aRejectedMoveCannotBeApproved() {
    assertThat(approve(Schema39Writer.ACCOUNTANT_KEY, "rejectedMove").summary())
        .isEqualTo("409 approval-state-conflict");

    assertBalances(
        "rejectedMove", Map.of("from", "PAID paid=6000", "to", "INVENTORY_RESERVED due=6000"));
  }
}
