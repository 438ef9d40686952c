package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.OrdersClient.json;
import static org.justonce.it.compat.UpgradeStubs.BANK_PROVIDER;

import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;

/**
 * Adds invoices and bank transfers to a release snapshot. A share is the part of a transfer that is
 * applied to one of several orders; an unapplied transfer is not yet applied to any order.
 */
record Schema55TransfersWriter(
    Schema55Writer writer, OrdersClient orders, JsonObjectBuilder recordedValues) {

  private static final String ALLOW_PARTIAL = "'partialPayments':true,";

  void write() {
    writeInvoices();
    writeSplitTransfers();
    writeReusedReference();
    writeRefundsAndDisputes();
    leaveMoneyUnapplied();
  }

  private static String dueAtField(int days) {
    return "'dueAt':'%s'"
        .formatted(Instant.now().plus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS));
  }

  private String placeOverdue(String name, long totalMinor, String fields) {
    String order = writer.place(name, totalMinor, fields + dueAtField(-3) + ",");
    await(name).until(() -> orders.events(name).contains("2 order.overdue"));
    return order;
  }

  private void reportTransfer(
      String reference, long amountMinor, String order, String expectedOutcome) {
    assertThat(
            orders.sendPaymentWebhook(
                BANK_PROVIDER, "settled", reference, amountMinor, Map.of("orderId", order)))
        .isEqualTo(expectedOutcome);
  }

  private void writeInvoices() {
    placeOverdue("overdue", 2000, "");
    reportTransfer(
        "first-part", 800, placeOverdue("overduePartPaid", 2000, ALLOW_PARTIAL), "APPLIED");
    writer.place("dueLater", 2000, dueAtField(30) + ",");
    recordedValues.add("dueInTheOutage", writer.place("dueInTheOutage", 2000, dueAtField(1) + ","));
    placeOverdue("extended", 2000, "");
    writer.send(Api.ACME, orders.path("extended", "extension"), "{" + dueAtField(14) + "}");
    String voidedOrder = placeOverdue("voided", 2000, ALLOW_PARTIAL);
    reportTransfer("of-voided", 500, voidedOrder, "APPLIED");
    writer.postAdminAction(Api.OPERATOR, voidedOrder, "cancellation", "{'reason':'credit note'}");
    for (int amount : List.of(980, 1050)) {
      writer.postAdminAction(
          Api.OPERATOR,
          placeOverdue("paidWith" + amount, 1000, ""),
          "payments",
          "{'provider':'%s','providerRef':'statement-%d','amountMinor':%d,'currency':'EUR','acceptDifference':true,'reason':'statement'}"
              .formatted(BANK_PROVIDER, amount, amount));
    }
  }

  private static String share(String order, long amountMinor) {
    return "{'orderId':'%s','amountMinor':%d}".formatted(order, amountMinor);
  }

  private static String splitRequestBody(String... shares) {
    return json(
        "{'action':'split','note':'remittance advice','shares':["
            + String.join(",", shares)
            + "]}");
  }

  private Answer splitTransfer(String reference, long amountMinor, String... shares) {
    reportTransfer(reference, amountMinor, "several", "UNAPPLIED");
    return writer.send(
        Api.OPERATOR,
        orders.unappliedPaymentPath(reference) + "/resolution",
        splitRequestBody(shares));
  }

  private void writeSplitTransfers() {
    splitTransfer(
        "split",
        4000,
        share(placeOverdue("share", 1000, ""), 1000),
        share(writer.place("shareRefunded", 1200, ""), 1200),
        share(writer.place("shareOfAPart", 2000, ALLOW_PARTIAL), 500),
        "{'orderId':'%s','amountMinor':680,'acceptDifference':true}"
            .formatted(writer.place("shareShort", 700, "")));
    writer.refund("shareRefunded", 300, "damaged");
    orders.awaitState("shareRefunded", "PAID +1200 -300");
    writer.place("forTheRemainder", 620, "");

    splitTransfer(
        "split-whole",
        1500,
        share(writer.place("shareRefundPending", 900, ""), 900),
        share(writer.place("shareCancelled", 2000, ALLOW_PARTIAL), 600));
    writer.send(Api.ACME, orders.path("shareCancelled", "cancellation"), "");
    writer.refund("shareRefundPending", 200, "slow");
    await("the provider's response")
        .until(
            () ->
                !orders
                    .adminItems("/orders/" + orders.id("shareRefundPending") + "/refunds")
                    .get(0)
                    .isNull("refundRef"));

    // The provider's refund names no order, and exceeds the unapplied remainder by 3.00 EUR.
    splitTransfer("split-reduced", 1200, share(writer.place("shareReduced", 1000, ""), 1000));
    orders.sendPaymentWebhook(
        BANK_PROVIDER, "refunded", "split-reduced", 500, Map.of("refundRef", "by-staff"));

    Answer pendingApproval =
        splitTransfer(
            "split-waiting",
            13_000,
            share(writer.place("shareWaiting1", 6000, ""), 6000),
            share(writer.place("shareWaiting2", 7000, ""), 7000));
    writer.recordApproval("waitingSplit", pendingApproval);
    writer.recordApproval(
        "waitingCancellation",
        writer.postAdminAction(
            Api.OPERATOR,
            placeOverdue("toVoid", 9000, ""),
            "cancellation",
            "{'reason':'credit note'}"));
  }

  /** Reports one provider reference for three orders, and leaves the third payment unapplied. */
  private void writeReusedReference() {
    reportTransfer("shared", 1000, writer.place("sharedFirst", 1000, ""), "APPLIED");
    String secondOrder = writer.place("sharedSecond", 500, "");
    reportTransfer("shared", 500, secondOrder, "UNAPPLIED");
    writer.send(
        Api.OPERATOR,
        orders.unappliedPaymentPath("shared") + "/resolution",
        Api.applyTo(secondOrder));
    reportTransfer("shared", 300, writer.place("sharedThird", 300, ""), "UNAPPLIED");
  }

  private void writeRefundsAndDisputes() {
    reportTransfer("bounced", 1000, writer.place("refundBounced", 1000, ""), "APPLIED");
    orders.sendPaymentWebhook(
        BANK_PROVIDER, "refunded", "bounced", 400, Map.of("refundRef", "re-bounced"));
    orders.sendPaymentWebhook(
        BANK_PROVIDER, "refund-failed", "bounced", 400, Map.of("refundRef", "re-bounced"));
    reportTransfer("won", 1000, writer.place("disputeWon", 1000, ""), "APPLIED");
    orders.sendPaymentWebhook(
        BANK_PROVIDER, "disputed", "won", 1000, Map.of("disputeRef", "dp-won"));
    orders.sendPaymentWebhook(
        BANK_PROVIDER, "dispute-won", "won", 1000, Map.of("disputeRef", "dp-won"));
    reportTransfer("twice-back", 1000, writer.place("overrefunded", 1000, ""), "APPLIED");
    orders.sendPaymentWebhook(
        BANK_PROVIDER, "refunded", "twice-back", 400, Map.of("refundRef", "re-first"));
    orders.sendPaymentWebhook(
        BANK_PROVIDER, "dispute-lost", "twice-back", 1000, Map.of("disputeRef", "dp-lost"));
    orders.sendPaymentWebhook(
        BANK_PROVIDER, "refunded", "late", 250, Map.of("refundRef", "re-early"));
    writer.place("refundedBeforePaid", 1000, "");
  }

  private void leaveMoneyUnapplied() {
    for (String reference : List.of("part-refunded", "returned")) {
      reportTransfer(reference, 1000, "unknown", "UNAPPLIED");
    }
    orders.sendPaymentWebhook(
        BANK_PROVIDER, "refunded", "part-refunded", 100, Map.of("refundRef", "re-part"));
    reportTransfer("first-part", 799, orders.id("extended"), "UNAPPLIED");
    writer.send(
        Api.OPERATOR,
        orders.unappliedPaymentPath("first-part") + "/resolution",
        "{'action':'dismiss','note':'a duplicate'}");
    String paymentPath = orders.unappliedPaymentPath("returned");
    writer.send(Api.OPERATOR, paymentPath + "/refunds", "{'reason':'no order'}");
    await("the refund")
        .until(
            () ->
                orders
                    .getAdminJson(paymentPath.substring(Api.ADMIN.length()))
                    .getString("status")
                    .equals("REFUNDED"));
    orders.sendPaymentWebhook("globex-bank", "settled", "yen", 5000, Map.of("currency", "JPY"));
    orders.sendWebhook(
        BANK_PROVIDER, json("{'type':'payment.settled','data':{'providerRef':'unreadable'}}"));
  }
}
