package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.fixture.Migrated;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.ProductSources;
import org.justonce.fixture.SeededClassLoader;
import org.justonce.fixture.SeededEnvironment;
import org.justonce.fixture.VirtualClock;
import org.justonce.provider.reconcile.TestedShop;

/**
 * Runs random simulations of a shop, and shrinks the history (log of steps) of a failing run.
 *
 * <p>The real services run on PostgreSQL under a virtual clock, without a server. Stand-ins for
 * Stripe and the generic protocol keep their own ledgers. Shops, customers, operators, providers'
 * staff and banks act in random order. Webhooks are dropped, delayed and repeated, calls fail
 * before or after they take effect, nodes crash, and the tables are restored from backups. {@link
 * BookkeepingInvariants}, {@link ProviderCallInterceptor}, {@link FourEyesInvariant}, {@link
 * Subscriber}, {@link HoldActions} and {@link JournalInvariants} check the invariants, and {@link
 * Simulation} checks that a failing item or provider delays only itself.
 *
 * <p>{@code simulation.histories} counts orders, of which a seed interleaves ten. The simulation
 * has one thread; {@code LaneTest} and the contract tests cover concurrency. A seed always gives
 * the same histories, so code under simulation must take the time and all ids from {@code
 * StoredInstant}, {@code Identifiers} or the database's clock.
 */
@OnPostgres
@ExtendWith(SeededClassLoader.class)
@Tag("landing")
class SimulationTest {

  /** Enough simulated orders to reach every method that moves money. */
  private static final int DEFAULT_ORDERS = 300;

  private static final int ORDERS = Integer.getInteger("simulation.histories", DEFAULT_ORDERS);
  private static final long FIRST_SEED = Long.getLong("simulation.seed", 1);

  /** A seed whose run uses both Stripe and another payment provider. */
  private static final long MIXED_PROVIDERS_SEED = 2;

  /** How many runs may be spent on shrinking a failing history. */
  private static final int MAX_SHRINK_RUNS = Integer.getInteger("simulation.shortening", 150);

  private static final List<String> TABLES =
      List.of("payment", "refund", "money_back", "approval", "payment_authorization");

  private record Failure(Throwable cause, String history) {

    /** The invariant that is broken; each message begins with its name. */
    String invariant() {
      return String.valueOf(cause.getMessage()).strip().split(":", 2)[0];
    }
  }

  private TestedShop shop;
  private Simulation.Gates approvalServices;

  @Test
  void everyRandomRunKeepsTheInvariants(@Migrated DataSource database) {
    Map<String, Integer> rowCounts = new TreeMap<>();
    // A service that is a record has no proxy that could note its calls.
    Set<String> calledMethods = new HashSet<>();
    DataSource noting =
        VirtualClock.notingRecordMethods(SeededEnvironment.wrap(database), calledMethods);
    try (TestedShop testedShop = new TestedShop(noting)) {
      shop = testedShop;
      approvalServices = new Simulation.Gates(shop);
      for (int run = 0; run * Simulation.ORDERS_PER_RUN < ORDERS; run++) {
        long seed = FIRST_SEED + run;
        Optional<Failure> failure = failureOf(seed, Simulation.allSteps());
        if (failure.isPresent()) {
          Failure shortest = shrink(seed, failure.get());
          throw new AssertionError(
              "Repeat it with -Dsimulation.seed=" + seed + "\n" + shortest.history(),
              shortest.cause());
        }
        for (String table : TABLES) {
          rowCounts.merge(
              table, shop.services.queryStrings("SELECT id FROM " + table).size(), Integer::sum);
        }
      }
    }
    System.out.println(ORDERS + " histories: " + rowCounts);
    assumeTrue(
        ORDERS >= DEFAULT_ORDERS,
        "The histories hold, but fewer than " + DEFAULT_ORDERS + " cannot show their coverage");
    calledMethods.addAll(shop.services.transactions.calledMethods);
    assertThat(moneyMethods())
        .as("methods that move money: make each an action, or declare it harmless in MoneyMethods")
        .filteredOn(method -> !MoneyMethods.BEHIND_SERVICES.contains(method.split("\\.", 2)[0]))
        .filteredOn(method -> !MoneyMethods.IN_MONEY_ORACLE.contains(method))
        .isSubsetOf(calledMethods);
  }

  @Test
  void aSeedGivesTheSameHistoryAndRowsAgain(@Migrated DataSource database) {
    try (TestedShop testedShop = new TestedShop(SeededEnvironment.wrap(database))) {
      shop = testedShop;
      approvalServices = new Simulation.Gates(shop);
      List<String> first = traceOf(MIXED_PROVIDERS_SEED);

      assertThat(traceOf(MIXED_PROVIDERS_SEED)).isNotEmpty().containsExactlyElementsOf(first);
    }
  }

  /** Runs a simulation, and returns its history followed by the resulting rows. */
  private List<String> traceOf(long seed) {
    Simulation simulation = new Simulation(shop, approvalServices, seed);
    simulation.run(Simulation.allSteps());
    List<String> trace = new ArrayList<>(simulation.state.history);
    TABLES.forEach(
        table -> trace.addAll(shop.services.queryStrings("SELECT t::text FROM " + table + " t")));
    return trace;
  }

  private static Set<String> moneyMethods() {
    String[] packages =
        Stream.concat(MoneyMethods.PACKAGES.stream(), Stream.of("org.justonce.admin.approval"))
            .toArray(String[]::new);
    return MoneyMethods.findIn(ProductSources.classes(), packages);
  }

  private Optional<Failure> failureOf(long seed, List<Integer> steps) {
    Simulation simulation = new Simulation(shop, approvalServices, seed);
    try {
      simulation.run(steps);
      return Optional.empty();
    } catch (AssertionError | RuntimeException e) {
      SimulationState state = simulation.state;
      return Optional.of(
          new Failure(
              e, state.shortenOrderIds(String.join("\n", state.history) + "\n" + e.getMessage())));
    }
  }

  /** Removes ever smaller ranges of steps, as long as the same invariant still breaks. */
  private Failure shrink(long seed, Failure original) {
    List<Integer> steps = Simulation.allSteps();
    Failure shortest = original;
    int runs = 0;
    for (int size = steps.size() / 4; size > 0; size /= 2) {
      for (int end = steps.size(); end > 0 && runs < MAX_SHRINK_RUNS; end -= size) {
        List<Integer> fewerSteps = new ArrayList<>(steps);
        fewerSteps.subList(Math.max(0, end - size), end).clear();
        runs++;
        Optional<Failure> failure =
            failureOf(seed, fewerSteps)
                .filter(candidate -> candidate.invariant().equals(original.invariant()));
        if (failure.isPresent()) {
          steps = fewerSteps;
          shortest = failure.get();
        }
      }
    }
    return shortest;
  }
}
