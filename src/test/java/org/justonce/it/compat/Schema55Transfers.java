package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.NamedOrders.json;
import static org.justonce.it.compat.ReleasedPeers.BANK;

import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;

/** Stores invoices, and bank transfers that are applied, split, shared, reversed or unapplied. */
record Schema55Transfers(Schema55Writer writer, NamedOrders orders, JsonObjectBuilder memory) {

  private static final String PARTS = "'partialPayments':true,";

  void write() {
    bill();
    split();
    shareReferences();
    reverse();
    leaveMoneyUnapplied();
  }

  private static String dueIn(int days) {
    return "'dueAt':'%s'"
        .formatted(Instant.now().plus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS));
  }

  private String overdue(String name, long totalMinor, String fields) {
    String order = writer.place(name, totalMinor, fields + dueIn(-3) + ",");
    await(name).until(() -> orders.events(name).contains("2 order.overdue"));
    return order;
  }

  private void transfer(String reference, long amountMinor, String order, String outcome) {
    assertThat(orders.report(BANK, "settled", reference, amountMinor, Map.of("orderId", order)))
        .isEqualTo(outcome);
  }

  private void bill() {
    overdue("overdue", 2000, "");
    transfer("first-part", 800, overdue("overduePartPaid", 2000, PARTS), "APPLIED");
    writer.place("dueLater", 2000, dueIn(30) + ",");
    memory.add("dueInTheOutage", writer.place("dueInTheOutage", 2000, dueIn(1) + ","));
    overdue("extended", 2000, "");
    writer.send(Api.ACME, orders.path("extended", "extension"), "{" + dueIn(14) + "}");
    String voided = overdue("voided", 2000, PARTS);
    transfer("of-voided", 500, voided, "APPLIED");
    writer.decide(Api.OPERATOR, voided, "cancellation", "{'reason':'credit note'}");
    for (int amount : List.of(980, 1050)) {
      writer.decide(
          Api.OPERATOR,
          overdue("paidWith" + amount, 1000, ""),
          "payments",
          "{'provider':'%s','providerRef':'statement-%d','amountMinor':%d,'currency':'EUR','acceptDifference':true,'reason':'statement'}"
              .formatted(BANK, amount, amount));
    }
  }

  private static String share(String order, long amountMinor) {
    return "{'orderId':'%s','amountMinor':%d}".formatted(order, amountMinor);
  }

  private static String splitInto(String... shares) {
    return json(
        "{'action':'split','note':'remittance advice','shares':["
            + String.join(",", shares)
            + "]}");
  }

  private Answer splitTransfer(String reference, long amountMinor, String... shares) {
    transfer(reference, amountMinor, "several", "UNAPPLIED");
    return writer.send(
        Api.OPERATOR, orders.unapplied(reference) + "/resolution", splitInto(shares));
  }

  private void split() {
    splitTransfer(
        "split",
        4000,
        share(overdue("share", 1000, ""), 1000),
        share(writer.place("shareRefunded", 1200, ""), 1200),
        share(writer.place("shareOfAPart", 2000, PARTS), 500),
        "{'orderId':'%s','amountMinor':680,'acceptDifference':true}"
            .formatted(writer.place("shareShort", 700, "")));
    writer.refund("shareRefunded", 300, "damaged");
    orders.awaitState("shareRefunded", "PAID +1200 -300");
    writer.place("forTheRemainder", 620, "");

    splitTransfer(
        "split-whole",
        1500,
        share(writer.place("shareRefundPending", 900, ""), 900),
        share(writer.place("shareCancelled", 2000, PARTS), 600));
    writer.send(Api.ACME, orders.path("shareCancelled", "cancellation"), "");
    writer.refund("shareRefundPending", 200, "slow");
    await("the provider's response")
        .until(
            () ->
                !orders
                    .items("/orders/" + orders.id("shareRefundPending") + "/refunds")
                    .get(0)
                    .isNull("refundRef"));

    // The provider's refund exceeds the remainder by 3.00, and names no order.
    splitTransfer("split-reduced", 1200, share(writer.place("shareReduced", 1000, ""), 1000));
    orders.report(BANK, "refunded", "split-reduced", 500, Map.of("refundRef", "by-staff"));

    Answer waiting =
        splitTransfer(
            "split-waiting",
            13_000,
            share(writer.place("shareWaiting1", 6000, ""), 6000),
            share(writer.place("shareWaiting2", 7000, ""), 7000));
    writer.keepApproval("waitingSplit", waiting);
    writer.keepApproval(
        "waitingCancellation",
        writer.decide(
            Api.OPERATOR, overdue("toVoid", 9000, ""), "cancellation", "{'reason':'credit note'}"));
  }

  /** The provider reports one reference for three orders. The third report waits. */
  private void shareReferences() {
    transfer("shared", 1000, writer.place("sharedFirst", 1000, ""), "APPLIED");
    String second = writer.place("sharedSecond", 500, "");
    transfer("shared", 500, second, "UNAPPLIED");
    writer.send(Api.OPERATOR, orders.unapplied("shared") + "/resolution", Api.applyTo(second));
    transfer("shared", 300, writer.place("sharedThird", 300, ""), "UNAPPLIED");
  }

  private void reverse() {
    transfer("bounced", 1000, writer.place("refundBounced", 1000, ""), "APPLIED");
    orders.report(BANK, "refunded", "bounced", 400, Map.of("refundRef", "re-bounced"));
    orders.report(BANK, "refund-failed", "bounced", 400, Map.of("refundRef", "re-bounced"));
    transfer("won", 1000, writer.place("disputeWon", 1000, ""), "APPLIED");
    orders.report(BANK, "disputed", "won", 1000, Map.of("disputeRef", "dp-won"));
    orders.report(BANK, "dispute-won", "won", 1000, Map.of("disputeRef", "dp-won"));
    transfer("twice-back", 1000, writer.place("overrefunded", 1000, ""), "APPLIED");
    orders.report(BANK, "refunded", "twice-back", 400, Map.of("refundRef", "re-first"));
    orders.report(BANK, "dispute-lost", "twice-back", 1000, Map.of("disputeRef", "dp-lost"));
    orders.report(BANK, "refunded", "late", 250, Map.of("refundRef", "re-early"));
    writer.place("refundedBeforePaid", 1000, "");
  }

  private void leaveMoneyUnapplied() {
    for (String reference : List.of("part-refunded", "returned")) {
      transfer(reference, 1000, "unknown", "UNAPPLIED");
    }
    orders.report(BANK, "refunded", "part-refunded", 100, Map.of("refundRef", "re-part"));
    transfer("first-part", 799, orders.id("extended"), "UNAPPLIED");
    writer.send(
        Api.OPERATOR,
        orders.unapplied("first-part") + "/resolution",
        "{'action':'dismiss','note':'a duplicate'}");
    String returned = orders.unapplied("returned");
    writer.send(Api.OPERATOR, returned + "/refunds", "{'reason':'no order'}");
    await("the refund")
        .until(
            () ->
                orders
                    .get(returned.substring(Api.ADMIN.length()))
                    .getString("status")
                    .equals("REFUNDED"));
    orders.report("globex-bank", "settled", "yen", 5000, Map.of("currency", "JPY"));
    orders.deliver(BANK, json("{'type':'payment.settled','data':{'providerRef':'unreadable'}}"));
  }
}
