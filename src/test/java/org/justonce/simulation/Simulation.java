package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.justonce.admin.approval.TestedGate;
import org.justonce.platform.SeededMachine;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;

/** One seeded run of random actions on several orders. Invariants are checked after each step. */
final class Simulation {

  static final int HISTORIES = 10;

  private static final int STEPS = 14 * HISTORIES;
  private static final long DAILY_LIMIT = 1200;

  /** Longer than any backoff that a work item can reach within one simulation. */
  private static final int LONG_WAIT_SECONDS = 127;

  private static final List<Integer> WAITS_SECONDS =
      List.of(7, 7, 37, 67, 127, 127, 127, 127, 127, 607, 607, 1931, 90_007);

  /**
   * The provider combinations. The two Stripe providers share an account. Among the generic
   * providers, {@code plain} has no lookups, {@code odd} fails the lookups of some pages, and
   * {@code dead} only opens payments.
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
              new Action(1, run -> run.shoppers.pay()),
              new Action(1, run -> run.shoppers.payAPart()),
              new Action(1, run -> run.shoppers.cancel()),
              new Action(1, run -> run.shoppers.extend()),
              new Action(7, run -> run.holds.theShopCaptures()),
              new Action(1, run -> run.holds.staffEndAHold()),
              new Action(1, run -> run.unpaidOrders.capture()),
              new Action(1, run -> run.unpaidOrders.cancel()),
              new Action(2, run -> run.unpaidOrders.split()),
              new Action(5, run -> run.shoppers.requestRefund()),
              new Action(1, run -> run.shoppers.repeatARefundRequest()),
              new Action(1, run -> run.thirdParties.anotherApplicationTakesMoney()),
              new Action(3, run -> run.thirdParties.aTransferArrives()),
              new Action(3, run -> run.thirdParties.staffRefund()),
              new Action(2, run -> run.thirdParties.pendingMoneyEnds()),
              new Action(2, run -> run.thirdParties.aBankActs()),
              new Action(5, run -> run.operators.refund()),
              new Action(4, run -> run.operators.endARefund()),
              new Action(2, run -> run.unpaidOrders.markPaid()),
              new Action(5, run -> run.operators.resolveAPayment()),
              new Action(3, run -> run.operators.decideARequest()),
              new Action(1, run -> run.operators.askTheProvider()),
              new Action(2, Simulation::dumpOrRestore),
              new Action(11, Simulation::waitAWhile))
          .flatMap(action -> Stream.generate(action::work).limit(action.weight()))
          .toList();

  /** The approval gates without and with a daily limit. Runs share them, since wiring is slow. */
  record Gates(TestedGate usual, TestedGate limited) {

    Gates(TestedShop shop) {
      this(gate(shop, null), gate(shop, DAILY_LIMIT / 100 + " EUR"));
    }

    private static TestedGate gate(TestedShop shop, String dailyLimit) {
      return TestedGate.of(
          shop.books, shop.providers, shop.operator, FourEyes.THRESHOLD / 100 + " EUR", dailyLimit);
    }
  }

  final World world;
  private final long seed;
  private final Calls providerCalls;
  private final Webhooks webhooks;
  private final Shoppers shoppers;
  private final Outsiders thirdParties;
  private final Operators operators;
  private final Billing unpaidOrders;
  private final Holds holds;
  private final Books bookkeeping;
  private final Subscriber subscriber;

  /** By payment reference: how many fault-free waits remain until a lookup must have booked it. */
  private final Map<String, Integer> remainingWaits = new HashMap<>();

  private Memory factsAtBackup;

  Simulation(TestedShop shop, Gates gates, long seed) {
    this.seed = seed;
    List<String> providers = PROVIDER_SETS.get(Math.floorMod(seed, PROVIDER_SETS.size()));
    SeededMachine.start(seed);
    shop.reset(providers);
    world = new World(shop, providers, new SplittableRandom(seed));
    providerCalls = new Calls(world);
    webhooks = new Webhooks(world);
    shoppers = new Shoppers(world, (link, ref) -> remainingWaits.put(ref, allowedWaits(ref)));
    thirdParties = new Outsiders(world);
    operators =
        world.oneIn(4)
            ? new Operators(world, gates.limited(), new FourEyes(world, DAILY_LIMIT))
            : new Operators(world, gates.usual(), new FourEyes(world, Long.MAX_VALUE));
    unpaidOrders = new Billing(world, operators);
    holds = new Holds(world);
    bookkeeping = new Books(world);
    subscriber = new Subscriber(world);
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
      world.random = new SplittableRandom(seed * STEPS + step).split();
      try {
        if (step % 10 == 0 && step / 10 < HISTORIES) {
          shoppers.place();
        } else {
          world.oneOf(ACTIONS).accept(this);
        }
      } catch (Calls.Crash e) {
        // The crashed node's claims remain until they expire.
      }
      webhooks.deliverSome();
      checkInvariants();
      subscriber.consumeEvents();
    }
    providerCalls.suspendFaults(true);
    world.log("everything comes to rest");
    for (int i = 0; i < 3; i++) {
      world.shop.pass(1, Duration.ofMinutes(17));
      world.shop.generic.values().forEach(GenericAccount::endPendingCaptures);
      holds.staffCancelStuckHolds();
      webhooks.resendAll();
    }
    world.shop.pass(1, Duration.ofMinutes(17));
    webhooks.deliverTheRest();
    webhooks.resendAll();
    world.shop.pass(2, Duration.ofSeconds(5));
    webhooks.resendAll();
    bookkeeping.checkAtTheEnd();
    holds.checkAtTheEnd();
    subscriber.checkAtTheEnd();
  }

  /** Also checks that a failing work item or provider does not delay other payments. */
  private void checkInvariants() {
    holds.check();
    bookkeeping.check().forEach(booked -> remainingWaits.remove(booked.ref()));
    remainingWaits.forEach(
        (ref, waits) -> assertThat(waits).as("delay: %s is still not booked", ref).isPositive());
  }

  private void waitAWhile() {
    int seconds = world.oneOf(WAITS_SECONDS);
    boolean isFaultFree = world.oneIn(2);
    world.log(seconds + (isFaultFree ? " calm" : "") + " seconds pass");
    if (!isFaultFree || seconds < LONG_WAIT_SECONDS) {
      remainingWaits.replaceAll((ref, waits) -> allowedWaits(ref));
      world.shop.pass(1, Duration.ofSeconds(seconds));
      return;
    }
    List<String> unsentRefunds = new ArrayList<>(refundsToSend());
    providerCalls.suspendFaults(true);
    world.shop.pass(1, Duration.ofSeconds(seconds));
    providerCalls.suspendFaults(false);
    remainingWaits.replaceAll((ref, waits) -> waits - 1);
    unsentRefunds.retainAll(refundsToSend());
    assertThat(unsentRefunds).as("delay: refunds that are still not sent").isEmpty();
  }

  /** Excludes Stripe, which replays a failure for as long as it remembers the key. */
  private List<String> refundsToSend() {
    return world.rows(
        "SELECT id FROM refund WHERE due_at IS NOT NULL AND provider NOT IN ('dead', 'stripe', 'stripe-b')");
  }

  /** After a restore, providers resend their webhooks and the shop repeats its refund requests. */
  private void dumpOrRestore() {
    if (factsAtBackup == null) {
      world.log("the database is dumped");
      world.shop.dump();
      factsAtBackup = world.memory.copy();
    } else if (world.oneIn(3)) {
      world.log("the database is restored");
      world.shop.restore();
      world.memory = factsAtBackup;
      factsAtBackup = null;
      remainingWaits.clear();
      webhooks.resendAll();
      shoppers.repeatAllRefundRequests();
    }
  }
}
