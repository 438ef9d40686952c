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

/** The interleaved histories of some orders. The invariants are checked after each step. */
final class Simulation {

  /** In one simulation. */
  static final int HISTORIES = 10;

  private static final int STEPS = 14 * HISTORIES;
  private static final long DAILY_LIMIT = 1200;

  /** Longer than any backoff of an item that has failed as seldom as in one simulation. */
  private static final int LONG_WAIT_SECONDS = 127;

  private static final List<Integer> WAITS_SECONDS =
      List.of(7, 7, 37, 67, 127, 127, 127, 127, 127, 607, 607, 1931, 90_007);

  /**
   * The two Stripe providers share an account. Of the generic ones {@code plain} has no lookups,
   * {@code odd} fails those of some pages, and {@code dead} only opens payments.
   */
  private static final List<List<String>> SET_UPS =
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
              new Action(1, run -> run.billing.capture()),
              new Action(1, run -> run.billing.cancel()),
              new Action(2, run -> run.billing.split()),
              new Action(5, run -> run.shoppers.requestRefund()),
              new Action(1, run -> run.shoppers.repeatARefundRequest()),
              new Action(1, run -> run.outsiders.anotherApplicationTakesMoney()),
              new Action(3, run -> run.outsiders.aTransferArrives()),
              new Action(3, run -> run.outsiders.staffRefund()),
              new Action(2, run -> run.outsiders.pendingMoneyEnds()),
              new Action(2, run -> run.outsiders.aBankActs()),
              new Action(5, run -> run.operators.refund()),
              new Action(4, run -> run.operators.endARefund()),
              new Action(2, run -> run.billing.markPaid()),
              new Action(5, run -> run.operators.resolveAPayment()),
              new Action(3, run -> run.operators.decideARequest()),
              new Action(1, run -> run.operators.askTheProvider()),
              new Action(2, Simulation::dumpOrRestore),
              new Action(11, Simulation::waitAWhile))
          .flatMap(action -> Stream.generate(action::work).limit(action.weight()))
          .toList();

  /** The gates with and without a daily limit, which take long to wire. */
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
  private final Calls calls;
  private final Webhooks webhooks;
  private final Shoppers shoppers;
  private final Outsiders outsiders;
  private final Operators operators;
  private final Billing billing;
  private final Holds holds;
  private final Books books;
  private final Subscriber subscriber;

  /** By the reference of money that a lookup can find, the calm waits after which it is late. */
  private final Map<String, Integer> patience = new HashMap<>();

  private Memory dumped;

  Simulation(TestedShop shop, Gates gates, long seed) {
    this.seed = seed;
    List<String> providers = SET_UPS.get(Math.floorMod(seed, SET_UPS.size()));
    SeededMachine.start(seed);
    shop.reset(providers);
    world = new World(shop, providers, new SplittableRandom(seed));
    calls = new Calls(world);
    webhooks = new Webhooks(world);
    shoppers = new Shoppers(world, (link, ref) -> patience.put(ref, patienceWith(ref)));
    outsiders = new Outsiders(world);
    operators =
        world.oneIn(4)
            ? new Operators(world, gates.limited(), new FourEyes(world, DAILY_LIMIT))
            : new Operators(world, gates.usual(), new FourEyes(world, Long.MAX_VALUE));
    billing = new Billing(world, operators);
    holds = new Holds(world);
    books = new Books(world);
    subscriber = new Subscriber(world);
  }

  /** Stripe's events may fill more pages than one attempt reads. */
  private static int patienceWith(String ref) {
    return ref.startsWith("pi_") ? 2 : 1;
  }

  static List<Integer> allSteps() {
    return IntStream.range(0, STEPS).boxed().toList();
  }

  /** Runs these of its steps, and then lets everything come to rest. */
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
        // its claims stay until they run out
      }
      webhooks.carry();
      check();
      subscriber.hear();
    }
    calls.beCalm(true);
    world.note("everything comes to rest");
    for (int i = 0; i < 3; i++) {
      world.shop.pass(1, Duration.ofMinutes(17));
      world.shop.generic.values().forEach(GenericAccount::endPendingCaptures);
      holds.staffCancelWhatIsStuck();
      webhooks.resendAll();
    }
    world.shop.pass(1, Duration.ofMinutes(17));
    webhooks.deliverTheRest();
    webhooks.resendAll();
    world.shop.pass(2, Duration.ofSeconds(5));
    webhooks.resendAll();
    books.checkAtTheEnd();
    holds.checkAtTheEnd();
    subscriber.checkAtTheEnd();
  }

  /** One item or provider that fails delays only itself. */
  private void check() {
    holds.check();
    books.check().forEach(booked -> patience.remove(booked.ref()));
    patience.forEach(
        (ref, waits) -> assertThat(waits).as("delay: %s is still not booked", ref).isPositive());
  }

  private void waitAWhile() {
    int seconds = world.oneOf(WAITS_SECONDS);
    boolean isCalm = world.oneIn(2);
    world.note(seconds + (isCalm ? " calm" : "") + " seconds pass");
    if (!isCalm || seconds < LONG_WAIT_SECONDS) {
      patience.replaceAll((ref, waits) -> patienceWith(ref));
      world.shop.pass(1, Duration.ofSeconds(seconds));
      return;
    }
    List<String> due = new ArrayList<>(refundsToSend());
    calls.beCalm(true);
    world.shop.pass(1, Duration.ofSeconds(seconds));
    calls.beCalm(false);
    patience.replaceAll((ref, waits) -> waits - 1);
    due.retainAll(refundsToSend());
    assertThat(due).as("delay: refunds that are still not sent").isEmpty();
  }

  /** Stripe repeats a failure for as long as it knows the key. */
  private List<String> refundsToSend() {
    return world.rows(
        "SELECT id FROM refund WHERE due_at IS NOT NULL AND provider NOT IN ('dead', 'stripe', 'stripe-b')");
  }

  /** After a restore providers resend, the shop repeats its refunds, and new links are unknown. */
  private void dumpOrRestore() {
    if (dumped == null) {
      world.note("the database is dumped");
      world.shop.dump();
      dumped = world.memory.copy();
    } else if (world.oneIn(3)) {
      world.note("the database is restored");
      world.shop.restore();
      world.memory = dumped;
      dumped = null;
      patience.clear();
      webhooks.resendAll();
      shoppers.repeatAllRefundRequests();
    }
  }
}
