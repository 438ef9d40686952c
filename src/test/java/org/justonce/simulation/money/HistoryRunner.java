package org.justonce.simulation.money;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.simulation.money.Dimensions.Approving;

/** Plays scenarios on one database, and reports the plainest history for each rule that breaks. */
final class HistoryRunner {
  /** How many histories may be spent on simplifying the failures of one run. */
  private static final int MAX_SHRINK_RUNS = Integer.getInteger("money.shortening", 150);

  private static final int PROGRESS_INTERVAL = 100; // histories

  private record Failure(Scenario scenario, Throwable cause, String log) {
    /** The rule that is broken, or the type of an unexpected exception. */
    String kind() {
      String message = String.valueOf(cause.getMessage());
      return message.startsWith("[")
          ? message.substring(1, message.indexOf(']'))
          : cause.getClass().getName();
    }
  }

  /** The values and corrections that have had an effect in any history. */
  final Set<Enum<?>> occurred = new HashSet<>();

  private final TestedShop shop;
  private final Runnable resetEnvironment;
  private final TestedApprovalServices withoutApprovals;
  private final TestedApprovalServices withApprovals;
  private int shrinkRuns;

  HistoryRunner(TestedShop shop, Runnable resetEnvironment) {
    this.shop = shop;
    this.resetEnvironment = resetEnvironment;
    withoutApprovals =
        TestedApprovalServices.of(shop.services, shop.providers, shop.onDemandLookups, null, null);
    withApprovals =
        TestedApprovalServices.of(
            shop.services, shop.providers, shop.onDemandLookups, "1 EUR", null);
  }

  /** The scenarios that the system properties ask for, or else this many generated ones. */
  static List<Scenario> selectedScenarios(int defaultCount) {
    String names = System.getProperty("money.history");
    return names == null
        ? Scenarios.generate(
            Long.getLong("money.seed", 1), Integer.getInteger("money.histories", defaultCount))
        : Stream.of(names.split("/", -1)).map(Scenario::parse).toList();
  }

  /** Prints each failure as it occurs, but throws only when all scenarios have been played. */
  void playAll(List<Scenario> scenarios) {
    Map<String, List<Failure>> failuresByKind = new TreeMap<>();
    int playedCount = 0;
    for (Scenario scenario : scenarios) {
      play(scenario)
          .ifPresent(
              failure -> {
                System.out.printf("History %s fails:%n%s%n", scenario.names(), failure.log());
                failuresByKind
                    .computeIfAbsent(failure.kind(), any -> new ArrayList<>())
                    .add(failure);
              });
      if (++playedCount % PROGRESS_INTERVAL == 0) {
        System.out.printf("Played %d of %d histories%n", playedCount, scenarios.size());
      }
    }
    if (failuresByKind.isEmpty()) {
      return;
    }
    List<Failure> examples = failuresByKind.values().stream().map(this::plainestOf).toList();
    AssertionError error =
        new AssertionError(
            examples.stream()
                .map(
                    example ->
                        describe(example, failuresByKind.get(example.kind()), scenarios.size()))
                .collect(Collectors.joining("\n")));
    examples.forEach(example -> error.addSuppressed(example.cause()));
    throw error;
  }

  private static String describe(Failure example, List<Failure> all, int historyCount) {
    String others =
        all.stream()
            .limit(5)
            .map(failure -> "also fails: " + failure.scenario().names())
            .collect(Collectors.joining("\n"));
    return "%n%d of %d histories break the rule: %s%nRepeat it with -Dmoney.history=%s%n%s%n%s"
        .formatted(
            all.size(),
            historyCount,
            example.kind(),
            example.scenario().names(),
            example.log(),
            others);
  }

  private Optional<Failure> play(Scenario scenario) {
    HistoryState state = new HistoryState(scenario, shop);
    resetEnvironment.run();
    shop.reset(List.of(state.providerName()));
    try {
      new History(state, scenario.has(Approving.NO_APPROVALS) ? withoutApprovals : withApprovals)
          .play();
      occurred.addAll(state.occurred);
      return Optional.empty();
    } catch (AssertionError | RuntimeException e) {
      state.log("FAILED: " + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
      try {
        new Books(state).log();
      } catch (RuntimeException unreadableBooks) {
        e.addSuppressed(unreadableBooks);
      }
      return Optional.of(new Failure(scenario, e, state.readableLog()));
    }
  }

  /**
   * Gives one dimension after another its plainest value, as long as the same rule still breaks.
   */
  private Failure plainestOf(List<Failure> failures) {
    Failure plainest =
        Collections.min(failures, Comparator.comparingInt(failure -> failure.log().length()));
    String kind = plainest.kind();
    for (int i = Dimensions.ALL.size() - 1; i >= 0 && shrinkRuns < MAX_SHRINK_RUNS; i--) {
      Scenario plainer = plainest.scenario().with(Scenario.PLAINEST.values().get(i));
      if (plainer.isPossible() && !plainer.equals(plainest.scenario())) {
        shrinkRuns++;
        plainest = play(plainer).filter(failure -> failure.kind().equals(kind)).orElse(plainest);
      }
    }
    return plainest;
  }
}
