package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.justonce.payment.Arrival;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundRecord;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundView;
import org.justonce.refund.booking.RefundOutcomeService;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.ReversalState;
import org.justonce.simulation.money.Truth.TruePayment;
import org.justonce.simulation.money.Truth.TrueReversal;

/**
 * Refunds that staff make without Justonce, and the operator's records of them, wrong and right.
 */
final class StaffRefunds {
  private static final long AMOUNT_MINOR = 1000;
  private static final String REF = "transfer-out";

  private final HistoryState state;
  private final Books books;
  private final OperatorCommands commands;
  private final RefundRequests refunds;
  private final HouseBank bank;
  private final TruePayment payment;
  private final PaymentView part;
  private final Purpose purpose;

  private StaffRefunds(
      HistoryState state,
      OperatorCommands commands,
      RefundRequests refunds,
      TruePayment payment,
      PaymentView part) {
    this.state = state;
    this.commands = commands;
    this.refunds = refunds;
    this.payment = payment;
    this.part = part;
    books = new Books(state);
    bank = new HouseBank(state);
    purpose = books.purposeOf(part);
  }

  /** Empty if no part of the payment has enough money left. */
  static Optional<StaffRefunds> of(
      TruePayment payment, HistoryState state, OperatorCommands commands, RefundRequests refunds) {
    Books books = new Books(state);
    return books.partsOf(payment).stream()
        .filter(
            part ->
                books.leftMinor(part) > AMOUNT_MINOR
                    && payment.refundableMinor(books.purposeOf(part)) > AMOUNT_MINOR)
        .findFirst()
        .map(part -> new StaffRefunds(state, commands, refunds, payment, part));
  }

  void sendByBank() {
    send();
    bank.enterAndReport(() -> record(part, byBank(REF, AMOUNT_MINOR)), this::report);
  }

  /** Returns false if the order cannot be refunded through its provider. */
  boolean sendRejectedRefundByBank() {
    if (purpose == Purpose.NO_ORDER || !books.isPaid(purpose)) {
      return false;
    }
    RefundOrder command =
        new RefundOrder(AMOUNT_MINOR, null, "rejected", List.of(), part.id(), null);
    RefundResult result =
        state.shop.services.refunds.request(
            state.tenantOf(purpose), part.orderId(), command, Arrival.byApi());
    String id = ((RefundResult.Accepted) result).parts().get(0).id();
    state.log("the provider rejects a refund of " + purpose);
    RefundOutcomeService outcomes = state.shop.services.refundOutcomes;
    outcomes.recordRejection(outcomes.findPending(id).orElseThrow(), "card_closed");
    send();
    bank.enterAndReport(() -> commands.recordResult(id, byBank(REF, null)), this::report);
    state.recordedRefunds.put(id, true);
    return true;
  }

  /** Records the transfer in these amounts under wrong ids, and then corrects or merges each. */
  void sendAndMistype(long... amountsMinor) {
    send();
    List<String> ids = new ArrayList<>();
    bank.enterAndReport(
        () ->
            LongStream.of(amountsMinor)
                .forEach(minor -> ids.add(record(part, byBank("typo-" + minor, minor)))),
        this::report);
    // Without a report, two records are right as they are.
    if (bank.isReporting() || ids.size() == 1) {
      ids.forEach(id -> commands.recordResult(id, done(HouseBank.NAME, REF, null, null)));
    }
    if (ids.size() > 1) {
      payment.reversals.remove(payment.reversals.size() - 1);
      addToTruth(bank.isReporting() ? REF + "#part-2" : "typo-" + amountsMinor[0], amountsMinor[0]);
      addToTruth(bank.isReporting() ? REF : "typo-" + amountsMinor[1], amountsMinor[1]);
    }
    if (bank.isReporting()) {
      report();
    }
  }

  void sendAndRecordOn(PaymentView wrongPart) {
    send();
    List<String> ids = new ArrayList<>();
    bank.enterAndReport(
        () -> ids.add(record(wrongPart, byBank(REF, AMOUNT_MINOR))),
        () -> bank.reportRefund("payment.refunded", REF, AMOUNT_MINOR, null, state.errandDay()));
    commands.takeBack(ids.get(0));
    record(part, byBank(REF, AMOUNT_MINOR));
  }

  /** The customer's bank returns the transfer today. A silent bank leaves that to the operator. */
  void sendAndGetBack() {
    TrueReversal refund = send();
    List<String> ids = new ArrayList<>();
    bank.enterAndReport(() -> ids.add(record(part, byBank(REF, AMOUNT_MINOR))), this::report);
    refund.state = ReversalState.UNDONE;
    state.recordedRefunds.put(ids.get(0), false);
    if (bank.isReporting()) {
      bank.move(AMOUNT_MINOR, null);
      bank.reportRefund("payment.refund-failed", REF, AMOUNT_MINOR, part.orderId(), null);
    } else {
      bank.move(AMOUNT_MINOR, state.errandDay());
      commands.takeBack(ids.get(0));
    }
  }

  void recordWithoutSending() {
    commands.takeBack(record(part, byBank(REF, AMOUNT_MINOR)));
  }

  /** Returns the action that the operator takes once the provider's webhooks have arrived. */
  Runnable refundInDashboardAndMistype(FakeProvider provider) {
    String ref = provider.refund(payment.ref, AMOUNT_MINOR, part.orderId());
    payment.reverse(ref, Map.of(purpose, AMOUNT_MINOR), ReversalState.REFUNDED);
    String id = record(part, done(state.providerName(), "typo", AMOUNT_MINOR, state.errandDay()));
    return () -> commands.recordResult(id, done(state.providerName(), ref, null, null));
  }

  private TrueReversal send() {
    state.log("staff send " + AMOUNT_MINOR + " of " + purpose + " back by bank");
    bank.move(-AMOUNT_MINOR, state.errandDay());
    return addToTruth(REF, AMOUNT_MINOR);
  }

  private TrueReversal addToTruth(String ref, long amountMinor) {
    TrueReversal refund =
        payment.reverse(ref, Map.of(purpose, amountMinor), ReversalState.REFUNDED);
    refund.isByBank = true;
    return refund;
  }

  private void report() {
    bank.reportRefund("payment.refunded", REF, AMOUNT_MINOR, part.orderId(), state.errandDay());
  }

  /** An operator who expects the bank's report leaves the day to it. */
  private RefundRecord byBank(String ref, Long amountMinor) {
    return done(HouseBank.NAME, ref, amountMinor, bank.isReporting() ? null : state.errandDay());
  }

  private static RefundRecord done(String provider, String ref, Long amountMinor, LocalDate day) {
    return new RefundRecord(RefundRecord.Outcome.DONE, provider, ref, amountMinor, day, false);
  }

  /** Records the refund twice, as after a double click, and returns its id. */
  private String record(PaymentView source, RefundRecord record) {
    List<String> earlierIds = books.refunds(null).stream().map(RefundView::id).toList();
    commands.recordRefund(source, record);
    commands.recordRefund(source, record);
    List<String> ids =
        books.refunds(null).stream()
            .map(RefundView::id)
            .filter(id -> !earlierIds.contains(id))
            .toList();
    assertThat(ids).as("a refund is recorded once").hasSize(1);
    state.recordedRefunds.put(ids.get(0), true);
    if (source.orderId() == null) {
      refunds.operatorsRefunds().put(ids.get(0), source.id());
    }
    return ids.get(0);
  }
}
