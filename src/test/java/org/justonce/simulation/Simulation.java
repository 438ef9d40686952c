package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.fixture.SeededEnvironment;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;

/** One seeded run of random actions on several orders. Invariants are checked after each step. */
final class Simulation {

  static final int ORDERS_PER_RUN = 10;

  private static final int STEPS = 14 * ORDERS_PER_RUN;
  private static final long DAILY_LIMIT = 1200;

  /** Longer than any backoff that a background task can reach within one simulation. */
  private static final int LONG_WAIT_SECONDS = 127;

  private static final List<Integer> WAITS_SECONDS =
      List.of(7, 7, 37, 67, 127, 127, 127, 127, 127, 607, 607, 1931, 90_007);

  /**
   * The payment provider combinations. The two Stripe providers share an account. Of the generic
   * (non-Stripe) providers, {@code plain} has no status lookups, {@code odd} fails the lookups of
   * some payment pages, and {@code dead} fails every call except opening a payment.
   */
  private static final List<List<String>> PROVIDER_SETS =
      List.of(
          List.of("stripe"),
          List.of("stripe", "stripe-b"),
          List.of("stripe", "plain"),
          List.of("odd"),
          List.of("odd", "dead"),
          List.of("plain"));

  private record Action(int weight, Consumer<Simulation> work) {}

  private static final List<Consumer<Simulation>> ACTIONS =
      Stream.of(
              new Action(2, run -> run.shoppers.checkOut()),
              new Action(2, run -> run.shoppers.placeAnOrderAgain()),
              new Action(1, run -> run.shoppers.pay()),
              new Action(1, run -> run.shoppers.payPartByGiftCard()),
              new Action(1, run -> run.shoppers.cancel()),
              new Action(1, run -> run.shoppers.extendDeadline()),
              new Action(7, run -> run.holds.captureAsShop()),
              new Action(1, run -> run.holds.captureOrCancelAsStaff()),
              new Action(1, run -> run.unpaidOrders.capture()),
              new Action(1, run -> run.unpaidOrders.cancel()),
              new Action(2, run -> run.unpaidOrders.split()),
              new Action(5, run -> run.shoppers.requestRefund()),
              new Action(1, run -> run.shoppers.repeatARefundRequest()),
              new Action(1, run -> run.thirdParties.payAnotherApplication()),
              new Action(3, run -> run.thirdParties.sendBankTransfer()),
              new Action(3, run -> run.thirdParties.refundAsStaff()),
              new Action(2, run -> run.thirdParties.completeDebitsAndRefunds()),
              new Action(2, run -> run.thirdParties.changeDisputeOrFailRefund()),
              new Action(5, run -> run.operators.refund()),
              new Action(4, run -> run.operators.decidePendingRefund()),
              new Action(2, run -> run.unpaidOrders.markPaid()),
              new Action(5, run -> run.operators.resolveAPayment()),
              new Action(3, run -> run.operators.approveOrRejectRequest()),
              new Action(1, run -> run.operators.reconcileRandomOrder()),
              new Action(3, run -> new CorrectionActions(run.state, run.operators).correct()),
              new Action(1, run -> new CorrectionActions(run.state, run.operators).runJobs()),
              new Action(2, Simulation::backUpOrRestore),
              new Action(11, Simulation::waitAWhile))
          .flatMap(action -> Stream.generate(action::work).limit(action.weight()))
          .toList();

  /** The four-eyes approval services. Runs share them, because creating them is slow. */
  record Gates(TestedApprovalServices withoutDailyLimit, TestedApprovalServices withDailyLimit) {

    Gates(TestedShop shop) {
      this(approvalServices(shop, null), approvalServices(shop, DAILY_LIMIT / 100 + " EUR"));
    }

    private static TestedApprovalServices approvalServices(TestedShop shop, String dailyLimit) {
      return TestedApprovalServices.of(
          shop.services,
          shop.providers,
          shop.onDemandLookups,
          FourEyesInvariant.THRESHOLD / 100 + " EUR",
          dailyLimit);
    }
  }

  final SimulationState state;
  private final long seed;
  private final ProviderCallInterceptor providerCalls;
  private final Webhooks webhooks;
  private final Purchases purchases;
  private final Shoppers shoppers;
  private final ThirdPartyActions thirdParties;
  private final Operators operators;
  private final UnpaidOrderActions unpaidOrders;
  private final HoldActions holds;
  private final BookkeepingInvariants bookkeeping;
  private final JournalInvariants journal;
  private final Subscriber subscriber;

  /** By payment reference: how many fault-free waits remain until a lookup must have booked it. */
  private final Map<String, Integer> remainingWaits = new HashMap<>();

  private KnownFacts factsAtBackup;

  Simulation(TestedShop shop, Gates gates, long seed) {
    this.seed = seed;
    List<String> providers = PROVIDER_SETS.get(Math.floorMod(seed, PROVIDER_SETS.size()));
    SeededEnvironment.reset(seed);
    shop.reset(providers);
    state = new SimulationState(shop, providers, new SplittableRandom(seed));
    providerCalls = new ProviderCallInterceptor(state);
    webhooks = new Webhooks(state);
    purchases = new Purchases(state);
    shoppers =
        new Shoppers(state, purchases, (link, ref) -> remainingWaits.put(ref, allowedWaits(ref)));
    thirdParties = new ThirdPartyActions(state);
    operators =
        state.chanceOneIn(4)
            ? new Operators(
                state, gates.withDailyLimit(), new FourEyesInvariant(state, DAILY_LIMIT))
            : new Operators(
                state, gates.withoutDailyLimit(), new FourEyesInvariant(state, Long.MAX_VALUE));
    unpaidOrders = new UnpaidOrderActions(state, operators);
    holds = new HoldActions(state);
    bookkeeping = new BookkeepingInvariants(state);
    journal = new JournalInvariants(state);
    subscriber = new Subscriber(state);
  }

  /** A Stripe payment gets two waits, because one poll may not read all of Stripe's events. */
  private static int allowedWaits(String ref) {
    return ref.startsWith("pi_") ? 2 : 1;
  }

  static List<Integer> allSteps() {
    return IntStream.range(0, STEPS).boxed().toList();
  }

  /** Runs the given steps, and then lets all pending work finish without faults. */
  void run(List<Integer> steps) {
    for (int step : steps) {
      state.random = new SplittableRandom(seed * STEPS + step).split();
      try {
        if (step % 10 == 0 && step / 10 < ORDERS_PER_RUN) {
          shoppers.placeOrder();
        } else {
          state.pick(ACTIONS).accept(this);
        }
      } catch (ProviderCallInterceptor.Crash e) {
        // The crashed node's claims remain until they expire.
      }
      journal.runOnSomeNode(step, webhooks::deliverSome);
      if (step == STEPS / 2 && seed % 4 == 0) {
        journal.upgrade();
        factsAtBackup = null;
      }
      checkInvariants();
      subscriber.consumeEvents();
    }
    providerCalls.suspendFaults(true);
    state.log("everything comes to rest");
    for (int i = 0; i < 3; i++) {
      state.shop.advanceTime(1, Duration.ofMinutes(17));
      state.shop.genericAccounts.values().forEach(GenericAccount::completePendingCaptures);
      holds.cancelStuckHoldsAsStaff();
      webhooks.resendGenericEvents();
    }
    state.shop.advanceTime(1, Duration.ofMinutes(17));
    webhooks.deliverAllInTransit();
    webhooks.resendGenericEvents();
    state.shop.advanceTime(2, Duration.ofSeconds(5));
    webhooks.resendGenericEvents();
    bookkeeping.checkAtTheEnd();
    purchases.checkAtTheEnd();
    holds.checkAtTheEnd();
    subscriber.checkAtTheEnd();
    journal.checkAtTheEnd();
  }

  /** Also checks that a failing background task or provider does not delay other payments. */
  private void checkInvariants() {
    holds.check();
    journal.check();
    bookkeeping.check().forEach(booked -> remainingWaits.remove(booked.ref()));
    remainingWaits.forEach(
        (ref, waits) -> assertThat(waits).as("delay: %s is still not booked", ref).isPositive());
  }

  private void waitAWhile() {
    int seconds = state.pick(WAITS_SECONDS);
    boolean isFaultFree = state.chanceOneIn(2);
    state.log(seconds + (isFaultFree ? " calm" : "") + " seconds pass");
    if (!isFaultFree || seconds < LONG_WAIT_SECONDS) {
      remainingWaits.replaceAll((ref, waits) -> allowedWaits(ref));
      state.shop.advanceTime(1, Duration.ofSeconds(seconds));
      return;
    }
    providerCalls.suspendFaults(true);
    if (!refundsToSend().isEmpty()) {
      checkRecoveries();
    }
    List<String> unsentRefunds = new ArrayList<>(refundsToSend());
    state.shop.advanceTime(1, Duration.ofSeconds(seconds));
    providerCalls.suspendFaults(false);
    remainingWaits.replaceAll((ref, waits) -> waits - 1);
    unsentRefunds.retainAll(refundsToSend());
    assertThat(unsentRefunds).as("delay: refunds that are still not sent").isEmpty();
  }

  /** An operator does what the manual asks for providers without lookups, so that refunds go on. */
  private void checkRecoveries() {
    if (state.queryStrings("SELECT id FROM recovery WHERE checked_at IS NULL").isEmpty()) {
      return;
    }
    state.log("an operator has the webhooks resent, and marks the recoveries as checked");
    state.shop.genericAccounts.values().forEach(GenericAccount::completePendingCaptures);
    webhooks.resendGenericEvents();
    state.shop.clock.database.execute("UPDATE recovery SET checked_at = noticed_at");
  }

  /** Excludes Stripe, which replays a failure for as long as it remembers the key. */
  private List<String> refundsToSend() {
    return state.queryStrings(
        "SELECT id FROM refund WHERE due_at IS NOT NULL AND provider NOT IN ('dead', 'stripe', 'stripe-b')");
  }

  /**
   * After a restore, providers resend their webhooks, and the shop repeats its refund requests and
   * its orders with a reference, in any sequence.
   */
  private void backUpOrRestore() {
    if (factsAtBackup == null) {
      state.log("the database is dumped");
      state.shop.backUpDatabase();
      factsAtBackup = state.knownFacts.copy();
    } else if (state.chanceOneIn(2)) {
      state.log("the database is restored");
      state.shop.restoreDatabase();
      state.knownFacts = factsAtBackup;
      factsAtBackup = null;
      remainingWaits.clear();
      List<Runnable> repetitions = new ArrayList<>(purchases.repetitions());
      repetitions.addAll(webhooks.genericDeliveries());
      repetitions.addAll(shoppers.refundRequests());
      Collections.shuffle(repetitions, new Random(state.random.nextLong()));
      repetitions.forEach(Runnable::run);
      shoppers.refundRequests().forEach(Runnable::run);
    }
  }
}
