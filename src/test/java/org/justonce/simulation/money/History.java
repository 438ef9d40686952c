package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.simulation.money.Dimensions.Appeal;
import org.justonce.simulation.money.Dimensions.Approving;
import org.justonce.simulation.money.Dimensions.Day;
import org.justonce.simulation.money.Dimensions.Errand;
import org.justonce.simulation.money.Dimensions.Extent;
import org.justonce.simulation.money.Dimensions.Feed;
import org.justonce.simulation.money.Dimensions.Funds;
import org.justonce.simulation.money.Dimensions.Incident;
import org.justonce.simulation.money.Dimensions.Mistake;
import org.justonce.simulation.money.Dimensions.PaymentFields;
import org.justonce.simulation.money.Dimensions.Payout;
import org.justonce.simulation.money.Dimensions.Protocol;
import org.justonce.simulation.money.Dimensions.Reporters;
import org.justonce.simulation.money.Dimensions.Restore;
import org.justonce.simulation.money.Dimensions.SecondIncident;
import org.justonce.simulation.money.Dimensions.Timing;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.ReversalState;
import org.justonce.simulation.money.Truth.TruePayment;

/**
 * Plays one scenario: the customer pays, the reports and incidents arrive, an operator corrects the
 * books, and the orders are closed. The oracle checks the books before and after each correction.
 */
final class History {
  private final HistoryState state;
  private final Scenario scenario;
  private final FakeProvider provider;
  private final ProviderNetwork network;
  private final Checkout checkout;
  private final Claims claims;
  private final RefundRequests refunds;
  private final Incidents incidents;
  private final Bookkeeper bookkeeper;
  private final Closing closing;
  private final Errands errands;
  private final ReworkedTransfer reworkedTransfer;
  private final Books books;
  private final Oracle oracle;
  private final RefundProbe refundProbe;
  private final SecondProvider secondProvider;
  private final TestedApprovalServices approvalServices;

  private final List<Runnable> reportsSoFar = new ArrayList<>();
  private TruePayment payment;
  private boolean hasIncidentHappened;

  /** Whether the books were found right, and no restore has lost the corrections since. */
  private boolean isCorrected;

  /** How many refunds and disputes the payment had at the last correction. */
  private int correctedReversalCount;

  History(HistoryState state, TestedApprovalServices approvalServices) {
    this.state = state;
    this.approvalServices = approvalServices;
    scenario = state.scenario;
    books = new Books(state);
    OperatorCommands commands = new OperatorCommands(state, approvalServices);
    provider =
        scenario.has(Protocol.STRIPE) ? new FakeStripe(state.shop) : new FakeGenericProvider(state);
    network = new ProviderNetwork(state, provider);
    checkout = new Checkout(state, provider, network);
    claims = new Claims(state, books, commands);
    refunds = new RefundRequests(state, books, commands, provider, network);
    incidents = new Incidents(state, books, commands, provider, network, refunds);
    bookkeeper = new Bookkeeper(state, books, commands);
    closing = new Closing(state, books, commands, bookkeeper, checkout, refunds);
    errands = new Errands(state, books, commands, refunds, checkout, provider, network);
    reworkedTransfer = new ReworkedTransfer(state, commands);
    oracle = new Oracle(state, books);
    refundProbe = new RefundProbe(state, books);
    secondProvider = new SecondProvider(state, books, commands, refunds);
  }

  void play() {
    payment = checkout.orderAndPay();
    reportPayment();
    if (scenario.get(Funds.class).isHold()) {
      refundProbe.check(payment);
      checkout.endHold(payment);
    }
    if (scenario.has(Mistake.OPERATOR_MISALLOCATES)) {
      bookkeeper.misallocate(payment);
    }
    attemptIncident(Timing.AFTER_ALL_REPORTS);
    checkAndCorrectReports();
    checkRepeatedReports();
    attemptIncident(Timing.AFTER_CORRECTIONS).ifPresent(this::checkAndCorrectIncident);

    SecondIncident second = scenario.get(SecondIncident.class);
    incidents
        .attemptSecond(second, payment)
        .ifPresent(
            evidence -> {
              state.occurred.add(second);
              checkAndCorrectIncident(evidence);
            });
    checkRepeatedReports();

    if (errands.tryRun(payment)) {
      state.noteEffectOf(Errand.class);
      state.noteEffectOf(Day.class);
      if (!scenario.has(Errand.NO_ERRAND)) {
        oracle.checkBooks("after an errand");
      }
    }
    if (closing.settleDebts()) {
      oracle.checkBooks("after settling debts");
    }
    // The events of the closing refunds would cover up wrong totals in earlier events.
    oracle.checkEvents();
    appealChargeback();
    if (scenario.has(Payout.OPERATOR_REFUNDS)) {
      closing.takeOffOrders(payment);
    } else {
      state.noteEffectOf(Payout.class);
    }
    closing.refundEverything();
    state.log("an hour passes, in which the provider is polled");
    state.shop.clock.advance(Duration.ofHours(1));
    refunds.send();
    oracle.checkBooks("in the end");
    refunds.checkStatuses();
    oracle.checkEvents();
    oracle.checkTenants();
    oracle.checkOperatorsRefunds(refunds.operatorsRefunds(), approvalServices);
    reworkedTransfer.play();
    oracle.checkClosedJournal();
  }

  private void checkRepeatedReports() {
    if (secondProvider.tryRepeatReports(payment)) {
      state.noteEffectOf(Feed.class);
      oracle.checkBooks("after a second provider's reports");
    } else if (state.scenario.has(Feed.NO_FEED)) {
      state.occurred.add(Feed.NO_FEED);
    }
  }

  private void appealChargeback() {
    if (payment.has(ReversalState.CHARGED_BACK)) {
      state.noteEffectOf(Appeal.class);
      if (scenario.has(Appeal.APPEAL_WON)) {
        incidents.winDisputes(payment, ReversalState.CHARGED_BACK);
        oracle.checkBooks("after an appeal");
      }
    }
  }

  private void reportPayment() {
    List<FakeProvider.Webhook> webhooks = provider.takeWebhooks();
    if (scenario.has(Restore.REPORTS_AND_INCIDENT_LOST)) {
      backUp();
    }
    attemptIncident(Timing.BEFORE_ANY_REPORT);
    for (Reporters reporter : scenario.get(Reporters.class).sequence()) {
      Runnable report =
          reporter == Reporters.PROVIDER
              ? () -> reportAsProvider(webhooks)
              : () -> claims.report(reporter, payment);
      report.run();
      reportsSoFar.add(report);
      if (reportsSoFar.size() == 1) {
        attemptIncident(Timing.AFTER_FIRST_REPORT);
      }
    }
    claims.approveWaitingClaims();
    state.noteEffectOf(Reporters.class);
  }

  private void reportAsProvider(List<FakeProvider.Webhook> webhooks) {
    state.log("the provider reports " + payment.ref);
    network.deliver(webhooks);
    payment.isReportedByProvider = true;
    state.noteEffectOf(PaymentFields.class);
  }

  /** An incident that cannot happen at its time, as with held money, happens at the next chance. */
  private Optional<Incidents.Evidence> attemptIncident(Timing now) {
    // The values of Timing go from the latest to the earliest.
    if (hasIncidentHappened || now.compareTo(scenario.get(Timing.class)) > 0) {
      return Optional.empty();
    }
    boolean losesIncident =
        scenario.has(Restore.INCIDENT_LOST) || scenario.has(Restore.REFUND_AND_ITS_KEY_LOST);
    if (losesIncident) {
      backUp();
    }
    Incident incident = scenario.get(Incident.class);
    Optional<Incidents.Evidence> evidence =
        incidents.attempt(incident, scenario.get(Extent.class), payment, isCorrected);
    if (evidence.isEmpty()) {
      return evidence;
    }
    hasIncidentHappened = true;
    state.occurred.addAll(List.of(incident, now));
    if (!losesIncident && !scenario.has(Restore.REPORTS_AND_INCIDENT_LOST)) {
      state.noteEffectOf(Restore.class);
      return evidence;
    }
    restore();
    // The restore has lost the record of the share from which a refund was requested. An operator's
    // mistake can leave one share in several unapplied payments.
    boolean hasSeveralSources =
        payment.shares.size() > 1 || Books.unapplied(books.partsOf(payment)).size() > 1;
    return incident.isRefundHere() && hasSeveralSources
        ? Optional.of(Incidents.Evidence.UNCLEAR)
        : evidence;
  }

  private void backUp() {
    state.log("the database is backed up");
    state.shop.backUpDatabase();
    network.noteBackup();
    refunds.noteBackup();
  }

  private void restore() {
    state.log("the database is restored");
    state.shop.restoreDatabase();
    boolean losesReports = scenario.has(Restore.REPORTS_AND_INCIDENT_LOST);
    if (state.truth.isCancelled(Purpose.ORDER_A)) {
      assertThat(incidents.cancel()).as("a lost cancellation can be repeated").isTrue();
    }
    if (losesReports) {
      isCorrected = false;
      claims.forgetWaitingClaims();
      reportsSoFar.forEach(Runnable::run);
      claims.approveWaitingClaims();
    }
    refunds.repeatRequests();
    network.resendWebhooksSinceBackup();
  }

  private void checkAndCorrectReports() {
    oracle.checkNothingIsDoubled(payment);
    refundProbe.check(payment);
    if (scenario.has(Mistake.NO_MISTAKE)) {
      oracle.checkWaitingMoneyExists(payment);
    }
    boolean providerNamesOrder =
        payment.isReportedByProvider
            && scenario.has(PaymentFields.NAMES_ORDER)
            && !scenario.has(Restore.ORDERS_LOST);
    boolean claimNamesOrder =
        !scenario.has(Reporters.PROVIDER) && !scenario.has(Approving.CLAIM_APPROVED_LATE);
    if (scenario.has(Mistake.NO_MISTAKE)
        && !scenario.get(Funds.class).needsOperator()
        && (providerNamesOrder || claimNamesOrder)) {
      if (!providerNamesOrder) {
        bookkeeper.detachReturnedShares(payment);
      }
      oracle.checkBooks("after right reports");
    }
    if (payment.shares.size() > 1) {
      // An open dispute holds the whole payment, so the operator can split it only afterwards.
      incidents.winDisputes(payment, ReversalState.DISPUTED);
    }
    correct();
  }

  private void checkAndCorrectIncident(Incidents.Evidence evidence) {
    if (!isCorrected) {
      checkAndCorrectReports();
      return;
    }
    refundProbe.check(payment);
    if (evidence.isClear()) {
      oracle.checkBooks("after a clear incident");
      oracle.checkEventAmounts(
          payment.reversals.subList(correctedReversalCount, payment.reversals.size()));
      refunds.endPendingRefunds();
    } else {
      oracle.checkNothingIsGuessed(payment, evidence.unassignedMinor());
      correct();
    }
  }

  private void correct() {
    refunds.endPendingRefunds();
    bookkeeper.correctBooks();
    refunds.endPendingRefunds();
    oracle.checkBooks("after corrections");
    isCorrected = true;
    correctedReversalCount = payment.reversals.size();
  }
}
