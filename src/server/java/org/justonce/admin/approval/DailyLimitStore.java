package org.justonce.admin.approval;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.justonce.container.NodeSingleton;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.platform.Database;
import org.justonce.security.ApiClient;
import org.justonce.sql.Identifiers;

/**
 * Tracks, for the daily limit, the amounts that each person moved without approval in the last 24
 * hours. An amount is stored under each identity that the operator is known by.
 *
 * <p>Transaction: the caller's.
 */
@NodeSingleton
record DailyLimitStore(Database database) {

  private static final Duration DAY = Duration.ofDays(1);

  @Inject
  DailyLimitStore {}

  /** Returns the person's total, and blocks their other commands until the transaction ends. */
  long lockAndSum(ApiClient caller, String currency) {
    for (String person : caller.personIds().stream().sorted().toList()) {
      database.insertIfAbsent("INSERT INTO daily_stake (person, id) VALUES (?, ?)", person, "lock");
      database.execute(
          "UPDATE daily_stake SET stake_minor = 0 WHERE person = ? AND id = 'lock'", person);
      database.execute(
          "DELETE FROM daily_stake WHERE person = ? AND decided_at < "
              + database.nowPlus(DAY.negated()),
          person);
    }
    return sum(caller, currency);
  }

  /** Returns the person's total of the last 24 hours in minor units. */
  private long sum(ApiClient caller, String currency) {
    String sql =
        "SELECT id, stake_minor FROM daily_stake WHERE person = ? AND currency = ? AND decided_at >= "
            + database.nowPlus(DAY.negated())
            + database.withoutWaiting();
    Map<String, Long> amountsByDecisionId = new HashMap<>();
    for (String person : caller.personIds()) {
      database
          .read(sql, row -> Map.entry(row.getString(1), row.getLong(2)), person, currency)
          .forEach(decision -> amountsByDecisionId.put(decision.getKey(), decision.getValue()));
    }
    return amountsByDecisionId.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Adds an amount to the person's total. Call {@link #lockAndSum} first. */
  void add(ApiClient caller, MoneyAtRisk risk) {
    if (risk.atRiskMinor() == 0) {
      return;
    }
    String id = Identifiers.next();
    for (String person : caller.personIds()) {
      database.execute(
          "INSERT INTO daily_stake (person, id, decided_at, currency, stake_minor) VALUES (?, ?, %s, ?, ?)"
              .formatted(database.now()),
          person,
          id,
          risk.currency(),
          risk.atRiskMinor());
    }
  }
}
