package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.accounting.journal.StatementFigure;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.correction.PaymentShare;
import org.justonce.order.TestedOrders;
import org.justonce.payment.AmountRule;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.simulation.money.Dimensions.Errand;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.TruePayment;

/**
 * What staff do without Justonce, and how the operator then makes the books say so with the
 * console's commands alone.
 */
record Errands(
    HistoryState state,
    Books books,
    OperatorCommands commands,
    RefundRequests refunds,
    Checkout checkout,
    FakeProvider provider,
    ProviderNetwork network) {

  /** The reference of a payment from before the shop used Justonce. */
  static final String OLDER_PAYMENT = "from-before";

  /** Returns false if the scenario's errand is not possible with this payment. */
  boolean tryRun(TruePayment payment) {
    Errand errand = state.scenario.get(Errand.class);
    return switch (errand) {
      case NO_ERRAND -> true;
      case WRONG_PAYMENT_REFUNDED -> tryRefundWrongPayment(payment);
      case PAYMENT_FROM_BEFORE_REFUNDED -> refundOlderPayment();
      case TRANSFER_FOR_TWO_INVOICES -> payTwoInvoices("both");
      case TRANSFER_FOR_TWO_INVOICES_MISTYPED -> payTwoInvoices("typo");
      default ->
          StaffRefunds.of(payment, state, commands, refunds)
              .map(staff -> tryRefund(errand, staff))
              .orElse(false);
    };
  }

  private boolean tryRefund(Errand errand, StaffRefunds staff) {
    switch (errand) {
      case REFUND_BY_BANK -> staff.sendByBank();
      case BANK_REFUND_MISTYPED -> staff.sendAndMistype(1000);
      case TWO_REFUNDS_IN_ONE_TRANSFER -> staff.sendAndMistype(700, 300);
      case BANK_REFUND_ON_WRONG_PAYMENT -> staff.sendAndRecordOn(recordTransfer("other", 5000));
      case BANK_REFUND_RETURNED -> staff.sendAndGetBack();
      case RECORDED_REFUND_NEVER_SENT -> staff.recordWithoutSending();
      case DASHBOARD_REFUND_MISTYPED -> {
        Runnable merge = staff.refundInDashboardAndMistype(provider);
        network.runJobs();
        merge.run();
      }
      default -> {
        return staff.sendRejectedRefundByBank();
      }
    }
    return true;
  }

  /** The order keeps the second payment, and the refunded one then pays no order. */
  private boolean tryRefundWrongPayment(TruePayment payment) {
    long totalMinor = Purpose.ORDER_A.totalMinor;
    List<PaymentView> parts =
        books.partsOf(payment).stream()
            .filter(part -> books.purposeOf(part) == Purpose.ORDER_A)
            .toList();
    if (parts.size() != 1
        || state.truth.paidMinor(Purpose.ORDER_A) != totalMinor
        || payment.refundableMinor(Purpose.ORDER_A) != totalMinor) {
      return false;
    }
    TruePayment second = checkout.transfer(Purpose.ORDER_A, totalMinor, true);
    assertThat(refunds.request(Purpose.ORDER_A, totalMinor))
        .as("a due refund is accepted")
        .isTrue();
    refunds.send();
    refunds.endPendingRefunds();
    commands.unapply(parts.get(0));
    payment.detach(Purpose.ORDER_A, totalMinor);
    commands.apply(books.partsOf(second).get(0), Purpose.ORDER_A, AmountRule.MUST_FIT);
    return true;
  }

  private boolean refundOlderPayment() {
    BigInteger waitingMinor = figure(StatementFigure.UNALLOCATED_AT_END);
    state.truth.outsideMovements.add(new Truth.Movement(state.providerName(), -4000));
    if (state.errandDay() != null) {
      state.movedLastMonth.put(state.providerName(), -4000L);
    }
    new HouseBank(state)
        .report(
            state.providerName(),
            "payment.refunded",
            HouseBank.money(OLDER_PAYMENT, 4000).add("refundRef", "re_older"),
            state.errandDay());
    assertThat(figure(StatementFigure.UNALLOCATED_AT_END))
        .as("a refund of an unknown payment hides no money that waits")
        .isEqualTo(waitingMinor);
    return true;
  }

  private BigInteger figure(StatementFigure figure) {
    state.accountant.follow();
    ReportPeriod days =
        new ReportPeriod(
            BusinessTime.today().minusMonths(1), BusinessTime.today(), TenantScope.ALL);
    return state.shop.services.journal.statements(days).stream()
        .map(each -> each.total(figure))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /** The operator splits the transfer that they have recorded, unless the bank was first. */
  private boolean payTwoInvoices(String typedRef) {
    TestedOrders services = state.shop.services;
    HouseBank bank = new HouseBank(state);
    List<PaymentShare> shares =
        Stream.of(3000L, 1500L)
            .map(
                minor ->
                    new PaymentShare(
                        services.placeOrder(
                            TestedOrders.TENANT,
                            "{'currency':'EUR','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}"
                                .formatted(minor)),
                        minor,
                        AmountRule.MUST_FIT))
            .toList();
    bank.move(4500, state.errandDay());
    bank.enterAndReport(
        () -> {
          if (atHouseBank(typedRef).isEmpty()) {
            commands.recordPayment(
                new PaymentFact(HouseBank.NAME, typedRef, null, 4500, "EUR"),
                bank.isReporting() ? null : state.errandDay());
          }
          commands.split(atHouseBank(typedRef).orElseThrow(), shares);
        },
        () ->
            bank.report(
                HouseBank.NAME,
                "payment.settled",
                HouseBank.money("both", 4500),
                state.errandDay()));
    atHouseBank("both")
        .filter(report -> !report.providerRef().equals(typedRef))
        .ifPresent(report -> commands.merge(report, atHouseBank(typedRef).orElseThrow()));
    for (PaymentShare share : shares) {
      assertThat(services.orderJson(share.orderId()).getInt("paidMinor"))
          .as("each invoice has its share of the transfer")
          .isEqualTo(share.amountMinor());
    }
    return true;
  }

  /** Returns a payment that has arrived today, and that pays no order. */
  private PaymentView recordTransfer(String ref, long amountMinor) {
    new HouseBank(state).move(amountMinor, null);
    commands.recordPayment(new PaymentFact(HouseBank.NAME, ref, null, amountMinor, "EUR"), null);
    return atHouseBank(ref).orElseThrow();
  }

  private Optional<PaymentView> atHouseBank(String ref) {
    TestedOrders services = state.shop.services;
    return services
        .queryStrings(
            "SELECT id FROM payment WHERE provider = ? AND provider_ref = ?", HouseBank.NAME, ref)
        .stream()
        .flatMap(id -> services.paymentQueries.find(id).stream())
        .findFirst();
  }
}
