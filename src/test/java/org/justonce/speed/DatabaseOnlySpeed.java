package org.justonce.speed;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.SentStatement;
import org.justonce.it.rig.Site;

/**
 * Benchmarks the database alone, by replaying an order's statements and variants of them with
 * pgbench. This bounds the server's speed. {@link Kind#FIRST} orders have a new idempotency key.
 */
@Tag("speed")
class DatabaseOnlySpeed {

  private static final String KEYED = "with a key";
  private static final String UNKEYED = "without a key";
  private static final String STORE_RESPONSE_SQL = "UPDATE idempotency_record";

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void measuresTheDatabaseAlone() throws Exception {
    assumeTrue(PgBench.isThere(), "pgbench is not installed");
    Map<String, UnaryOperator<List<SentStatement>>> variants = new LinkedHashMap<>();
    variants.put(KEYED, UnaryOperator.identity());
    variants.put("record with the order", DatabaseOnlySpeed::withoutKeyInsert);
    variants.put("commit without waiting", DatabaseOnlySpeed::withAsyncCommit);
    try (Laboratory testbed = new Laboratory()) {
      PostgresDatabase database = testbed.createDatabase("ceiling");
      Site system = testbed.start(database);
      Map<String, PgBench> pgbenchRuns = new LinkedHashMap<>();
      pgbenchRuns.put(
          UNKEYED, new PgBench(Shop.open(system), database, Kind.UNKEYED, settings.clients()));
      variants.forEach(
          (name, variant) ->
              pgbenchRuns.put(
                  name,
                  new PgBench(
                      Shop.open(system), database, Kind.FIRST, settings.clients(), variant)));
      system.server().stop();

      Map<String, Supplier<Slice>> scenarios = new LinkedHashMap<>();
      pgbenchRuns.forEach((name, bench) -> scenarios.put(name, () -> bench.run(settings.slice())));
      Rounds results = Rounds.of(settings.rounds(), scenarios);
      pgbenchRuns.values().forEach(PgBench::check);
      System.out.printf(
          "%n== The database alone: %d clients ==%n%s%s%n",
          settings.clients(), Laboratory.describe(system.rows()), results.table());
      variants.keySet().forEach(name -> System.out.print(results.throughput(name, UNKEYED).line()));
    }
  }

  /** Drops the key's initial INSERT, and writes the idempotency record together with the order. */
  private static List<SentStatement> withoutKeyInsert(List<SentStatement> statements) {
    return statements.stream()
        .filter(statement -> !statement.sql().startsWith("SET LOCAL lock_timeout"))
        .filter(statement -> !statement.sql().startsWith("INSERT INTO idempotency_record"))
        .map(
            statement ->
                statement.sql().contains(STORE_RESPONSE_SQL)
                    ? withResponseInsert(statement)
                    : statement)
        .toList();
  }

  /**
   * Replaces the UPDATE that stores the response with an INSERT. That UPDATE ends the statement,
   * and its last parameter is the owner token of the idempotency record.
   */
  private static SentStatement withResponseInsert(SentStatement statement) {
    int ownerIndex = statement.values().size();
    String insert =
        """
        INSERT INTO idempotency_record
          (status, headers, body, tenant, idempotency_key, fingerprint, state, created_at,
           completed_at, expires_at)
        VALUES ($%d, $%d, $%d, $%d, $%d, repeat('f', 67), 'COMPLETED', now(), now(),
                now() + interval '1 day')"""
            .formatted(
                ownerIndex - 5, ownerIndex - 4, ownerIndex - 3, ownerIndex - 2, ownerIndex - 1);
    String writes = statement.sql().substring(0, statement.sql().indexOf(STORE_RESPONSE_SQL));
    return new SentStatement(writes + insert, statement.values(), statement.atOnce());
  }

  /** Turns off synchronous commit. This is not durable, but bounds the gain of any group commit. */
  private static List<SentStatement> withAsyncCommit(List<SentStatement> statements) {
    List<SentStatement> changed = new ArrayList<>(statements);
    changed.add(2, new SentStatement("SET LOCAL synchronous_commit = off", List.of(), true));
    return changed;
  }
}
