package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.justonce.admin.approval.Approval;
import org.justonce.order.OrderView;
import org.justonce.order.PaymentResult;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.simulation.money.Dimensions.Approving;
import org.justonce.simulation.money.Dimensions.Debt;
import org.justonce.simulation.money.Dimensions.Funds;
import org.justonce.simulation.money.Dimensions.Mistake;
import org.justonce.simulation.money.Dimensions.Reporters;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.TruePayment;

/** The shop's and the operator's reports of a payment. The first of them makes the mistake. */
final class Claims {
  private final HistoryState state;
  private final Books books;
  private final OperatorCommands commands;
  private final List<Runnable> lateApprovals = new ArrayList<>();

  Claims(HistoryState state, Books books, OperatorCommands commands) {
    this.state = state;
    this.books = books;
    this.commands = commands;
  }

  void report(Reporters claimant, TruePayment payment) {
    Funds funds = state.scenario.get(Funds.class);
    long total = Purpose.ORDER_A.totalMinor;
    long amount = funds.isHold() ? total : funds.shares().getOrDefault(Purpose.ORDER_A, total);
    Mistake mistake = mistakeOf(claimant);
    boolean isAccepted =
        switch (mistake) {
          case NO_MISTAKE, CUSTOMER_NAMES_WRONG_ORDER, OPERATOR_MISALLOCATES ->
              claim(claimant, Purpose.ORDER_A, payment.ref, amount);
          // A shop reports the order's total without looking, and an operator types a digit too
          // many.
          case CLAIM_TOO_HIGH ->
              claim(
                  claimant,
                  Purpose.ORDER_A,
                  payment.ref,
                  claimant == Reporters.SHOP && amount < total ? total : amount * 10);
          case CLAIM_TOO_LOW -> claim(claimant, Purpose.ORDER_A, payment.ref, amount / 2);
          case CLAIM_FOR_WRONG_ORDER -> claim(claimant, Purpose.ORDER_C, payment.ref, amount);
          case CLAIM_UNDER_OTHER_REFERENCE -> {
            if (state.orderIds.containsKey(Purpose.ORDER_B)) {
              claimFromStatement(claimant, Purpose.ORDER_B, payment, Purpose.ORDER_B.totalMinor);
            }
            yield claimFromStatement(claimant, Purpose.ORDER_A, payment, amount);
          }
          case CLAIM_WITHOUT_MONEY -> {
            claim(claimant, Purpose.ORDER_A, payment.ref, amount);
            yield claim(claimant, Purpose.ORDER_C, "pi_imagined", amount);
          }
        };
    if (isAccepted) {
      state.occurred.add(mistake);
    }
  }

  private Mistake mistakeOf(Reporters claimant) {
    Reporters first =
        state.scenario.get(Reporters.class).sequence().stream()
            .filter(reporter -> reporter != Reporters.PROVIDER)
            .findFirst()
            .orElseThrow();
    Mistake mistake = state.scenario.get(Mistake.class);
    return claimant == first && mistake.isInClaim() ? mistake : Mistake.NO_MISTAKE;
  }

  /** The reference begins with {@code pi_}, because no other is accepted for Stripe. */
  private boolean claimFromStatement(
      Reporters claimant, Purpose order, TruePayment payment, long amountMinor) {
    String ref = "pi_statement" + amountMinor;
    payment.aliases.add(ref);
    return claim(claimant, order, ref, amountMinor);
  }

  /** Returns whether the claim has entered the books at once. */
  private boolean claim(Reporters claimant, Purpose order, String ref, long amountMinor) {
    PaymentFact fact =
        new PaymentFact(state.providerName(), ref, state.orderIds.get(order), amountMinor, "EUR");
    String description = "claims %d under %s for %s".formatted(amountMinor, ref, order);
    // If the provider reports the payment, its day must count although a claim has none.
    boolean needsDay =
        state.latePayment != null
            && !state.scenario.get(Reporters.class).includes(Reporters.PROVIDER);
    LocalDate day =
        needsDay || (state.latePayment != null && !ref.equals(state.latePayment.ref))
            ? HistoryState.LAST_MONTH
            : null;
    if (claimant == Reporters.SHOP) {
      state.log("the shop " + description);
      return isApplied(
          state.shop.services.orders.markPaid(
              state.tenantOf(order), fact, Arrival.byApi().withValueDate(day)));
    }
    AmountRule rule = ruleFor(order, ref, amountMinor);
    state.log("the operator " + description + ", " + rule);
    if (rule == AmountRule.ACCEPT_DIFFERENCE && amountMinor < order.totalMinor) {
      state.truth.forgivenMinor.merge(order, order.totalMinor - amountMinor, Math::max);
    }
    return commands
        .claim(fact, rule, day)
        .map(this::isApplied, request -> approveNowOrLater(order, rule, request));
  }

  private boolean isApplied(PaymentResult result) {
    state.log(
        "  "
            + switch (result) {
              case PaymentResult.Applied _ -> "applied";
              case PaymentResult.AlreadyPaid _ -> "already paid";
              case PaymentResult.Refused rejected -> "rejected: " + rejected.refusal().detail();
            });
    return result instanceof PaymentResult.Applied;
  }

  private AmountRule ruleFor(Purpose order, String ref, long amountMinor) {
    boolean isPartlyGone =
        state.truth.find(ref).filter(payment -> !payment.reversalsInEffect().isEmpty()).stream()
            .flatMap(payment -> Books.unapplied(books.partsOf(payment)).stream())
            .anyMatch(part -> books.leftMinor(part) < part.amountMinor());
    if (amountMinor == order.totalMinor && !isPartlyGone) {
      return AmountRule.MUST_FIT;
    }
    return state.overpays(order, amountMinor) || state.scenario.get(Debt.class).isWrittenOff()
        ? AmountRule.ACCEPT_DIFFERENCE
        : AmountRule.PART_PAYMENT;
  }

  private boolean approveNowOrLater(Purpose order, AmountRule rule, Approval request) {
    if (!state.scenario.has(Approving.CLAIM_APPROVED_LATE)) {
      return commands.approveClaim(request, rule).status() == Approval.Status.APPROVED;
    }
    long shownMinor = Books.outstandingMinor(books.order(order));
    lateApprovals.add(() -> approveLate(order, rule, request, shownMinor));
    return false;
  }

  private void approveLate(
      Purpose order, AmountRule rule, Approval request, long shownOutstandingMinor) {
    state.log("the claim for " + order + " has waited for approval until now");
    OrderView before = books.order(order);
    commands.approveClaim(request, rule);
    if (Books.outstandingMinor(before) != shownOutstandingMinor) {
      assertThat(books.order(order).paidMinor())
          .as("an approval books nothing once its order has changed")
          .isEqualTo(before.paidMinor());
      state.noteEffectOf(Approving.class);
    }
  }

  void approveWaitingClaims() {
    lateApprovals.forEach(Runnable::run);
    lateApprovals.clear();
  }

  /** Forgets the requests for approval that a restore has lost. */
  void forgetWaitingClaims() {
    lateApprovals.clear();
  }
}
