package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.OrdersClient.json;
import static org.justonce.it.compat.UpgradeStubs.BANK_PROVIDER;

import jakarta.json.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/**
 * Extends the upgrade tests to the invoices and bank transfers that {@link Schema55Writer} stored.
 * A share is the part of a transfer that is applied to one of several orders.
 */
abstract class Schema55Contract extends Schema55HoldsContract {

  private final JsonObject totalsAtTheStart;

  Schema55Contract(TestBed bed, ReleasedData data, String name) {
    this(bed, data, name, rows -> {});
  }

  Schema55Contract(TestBed bed, ReleasedData data, String name, Consumer<Rows> beforeStart) {
    super(bed, data, name, beforeStart.andThen(rows -> prepare(rows, data.recordedValues())));
    totalsAtTheStart = orders.totals(Schema55Writer.IDLE_PROVIDERS);
  }

  private static void prepare(Rows rows, JsonObject recordedValues) {
    // Clear the database's identity, so that the server does not detect a restore from backup.
    rows.run("UPDATE heartbeat SET copy_id = NULL");
    rows.run(
        "UPDATE customer_order SET due_at = created_at, overdue_at = created_at WHERE id = ?",
        recordedValues.getString("dueInTheOutage"));
  }

  private String reportTransfer(String reference, int amountMinor, String order) {
    return orders.sendPaymentWebhook(
        BANK_PROVIDER, "settled", reference, amountMinor, Map.of("orderId", orders.id(order)));
  }

  private String postAs(String apiKey, String path, String body) {
    return new Api(server, apiKey)
        .post(path, json(body))
        .key(UUID.randomUUID().toString())
        .send()
        .summary();
  }

  /** Returns the states, by order, that a full refund leaves only in a later release's data. */
  Map<String, String> refundedStatesThatDiffer() {
    return Map.of();
  }

  @Test
  void theTotalsAreThoseOfTheReleaseAndAgreeWithTheOrders() {
    assertThat(totalsAtTheStart).containsAllEntriesOf(recordedValues.getJsonObject("totals"));
    assertThat(orders.adminItems("/money/check"))
        .isNotEmpty()
        .allSatisfy(figure -> assertThat(figure.getInt("differenceMinor")).isZero());
  }

  @ParameterizedTest
  @CsvSource({"overdue, 2000", "overduePartPaid, 1200", "dueInTheOutage, 2000"})
  void anOverdueInvoiceHasOneOverdueEventAndCanBePaid(String order, int dueMinor) {
    await().until(() -> orders.events("dueInTheOutage").contains("2 order.overdue"));
    assertThat(orders.adminItems("/orders?overdue=true"))
        .extracting(item -> item.getString("reference"))
        .contains(order)
        .doesNotContain("extended", "voided");

    assertThat(reportTransfer("rest-of-" + order, dueMinor, order)).isEqualTo("APPLIED");

    assertThat(orders.state(order)).isEqualTo("PAID +2000 -0");
    assertThat(orders.order(order).getBoolean("overdue")).isFalse();
    assertThat(orders.events(order)).filteredOn(event -> event.endsWith("overdue")).hasSize(1);
  }

  @Test
  void aDueDateCanBeMoved() {
    assertThat(post("dueLater", "extension", "{'dueAt':'2020-01-01T00:00:00Z'}")).isEqualTo("200");
    await()
        .untilAsserted(
            () ->
                assertThat(orders.events("dueLater")).anyMatch(event -> event.endsWith("overdue")));
  }

  @ParameterizedTest
  @CsvSource({
    "share, 1000, split, PAID +1000 -1000",
    "shareRefunded, 900, split, PAID +1200 -1200",
    "shareShort, 680, split, PAID +680 -680",
    "shareReduced, 700, split-reduced, PAID +1000 -700",
    "sharedFirst, 1000, shared, PAID +1000 -1000",
    "sharedSecond, 500, shared, PAID +500 -500",
    "paidWith980, 980, statement-980, PAID +980 -980",
    "paidWith1050, 1050, statement-1050, PAID +1050 -1050",
    "refundBounced, 1000, bounced, PAID +1000 -1000",
    "disputeWon, 1000, won, PAID +1000 -1000"
  })
  void theBalanceIsRefundedUnderTheOriginalProviderReference(
      String order, int refundableMinor, String providerRef, String state) {
    refundExactBalance(order, refundableMinor);
    orders.awaitState(order, refundedStatesThatDiffer().getOrDefault(order, state));
    assertThat(stubs.cardProvider().callsAbout(orders.id(order)))
        .containsExactly("refund " + refundableMinor + " " + providerRef);
  }

  @Test
  void anOverrefundedOrderRejectsFurtherRefunds() {
    assertThat(post("overrefunded", "refunds", "{'amountMinor':1}"))
        .isEqualTo("422 refund-too-high");
  }

  @Test
  void aPendingRefundOfAShareIsCompletedByItsWebhook() {
    JsonObject refund =
        orders.adminItems("/orders/" + orders.id("shareRefundPending") + "/refunds").get(0);
    orders.sendPaymentWebhook(
        BANK_PROVIDER,
        "refunded",
        "split-whole",
        200,
        Map.of("refundRef", refund.getString("refundRef")));
    assertThat(orders.state("shareRefundPending")).isEqualTo("PAID +900 -200");
  }

  @Test
  void anOrderPartlyPaidByAShareAcceptsTheRemainingPayment() {
    reportTransfer("rest-of-a-share", 1500, "shareOfAPart");
    assertThat(orders.state("shareOfAPart")).isEqualTo("PAID +2000 -0");
  }

  @Test
  void aRefundThatCameFirstCountsWhenItsPaymentArrives() {
    reportTransfer("late", 1000, "refundedBeforePaid");
    assertThat(orders.state("refundedBeforePaid")).isEqualTo("PAID +1000 -250");
  }

  @Test
  void splitAndSharedTransfersAreNotBookedAgain() {
    String totalName = BANK_PROVIDER + " EUR arrivedMinor";
    int before = orders.totals(Set.of(BANK_PROVIDER)).getInt(totalName);
    orders.sendPaymentWebhook(
        BANK_PROVIDER, "settled", "split", 4000, Map.of("orderId", "several"));
    reportTransfer("shared", 1000, "sharedFirst");
    reportTransfer("shared", 500, "sharedSecond");
    reportTransfer("shared", 300, "sharedThird");
    assertThat(orders.totals(Set.of(BANK_PROVIDER)).getInt(totalName)).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"split, forTheRemainder, PAID +620 -0", "shared, sharedThird, PAID +300 -0"})
  void aRemainderOrAWaitingShareCanBeApplied(String providerRef, String order, String state) {
    assertThat(
            postAs(
                Api.OPERATOR,
                orders.unappliedPaymentPath(providerRef) + "/resolution",
                Api.applyTo(orders.id(order))))
        .isEqualTo("200");
    assertThat(orders.state(order)).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({"of-voided, 500", "split-whole, 600", "part-refunded, 900"})
  void theBalanceOfAnUnappliedPaymentCanBeRefunded(String providerRef, int refundableMinor) {
    assertThat(
            postAs(
                Api.OPERATOR,
                orders.unappliedPaymentPath(providerRef) + "/refunds",
                "{'reason':'no order'}"))
        .isEqualTo("201");
    await()
        .untilAsserted(
            () ->
                assertThat(stubs.cardProvider().callsAbout(providerRef))
                    .containsExactly("refund " + refundableMinor + " " + providerRef));
  }

  @Test
  void aSplitAndACancellationThatWaitedForApprovalAreCarriedOutOnce() {
    approveTwice("waitingSplit");
    approveTwice("waitingCancellation");
    assertThat(Stream.of("shareWaiting1", "shareWaiting2", "toVoid").map(orders::state))
        .containsExactly("PAID +6000 -0", "PAID +7000 -0", "CANCELLED +0 -0");
  }

  @Test
  void cancellationsBeforeTheUpgradeCountTowardsTheClerksDailyLimit() {
    assertThat(cancelAsClerk("aboveTheDailyLimit")).isEqualTo("202");
    assertThat(cancelAsClerk("withinTheDailyLimit")).isEqualTo("200");
  }

  private String cancelAsClerk(String order) {
    return postAs(
        Schema55Writer.CLERK_KEY,
        Api.ADMIN_ORDERS + "/" + orders.id(order) + "/cancellation",
        "{'reason':'credit note'}");
  }

  @Test
  void anOrderIsFoundByItsMetadataUnlessThatWasErased() {
    ConsolePages console = ConsolePages.of(new Site(server, null), Api.OPERATOR);
    assertThat(console.open("orders.xhtml?metadata=ann@example.com").text())
        .contains(orders.id("searchable"))
        .doesNotContain(orders.id("erased"));
    assertThat(new Api(server, Api.ACME).get(Api.ORDERS + "?email=ann@example.com").send().items())
        .map(order -> order.getString("id"))
        .containsExactly(orders.id("searchable"));
    assertThat(console.open("orders.xhtml?metadata=bob@example.com").text())
        .doesNotContain(orders.id("erased"));
  }

  @Test
  void aResentMessageGetsItsStoredReply() {
    try (MessagePartner partner = MessagePartner.of(new Site(server, null))) {
      MessagePartner.Reply reply =
          partner.request("justonce.orders", "byMessage", Schema55Writer.ORDER_MESSAGE);
      assertThat(reply.status()).isEqualTo(201);
      assertThat(reply.body().getString("id")).isEqualTo(orders.id("byMessage"));
    }
  }
}
