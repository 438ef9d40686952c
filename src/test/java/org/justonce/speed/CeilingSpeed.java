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
 * Prints what the database alone makes of an order with a new key, and the most that other
 * statements could gain. No server can be faster.
 */
@Tag("speed")
class CeilingSpeed {

  private static final String AS_SENT = "with a key";
  private static final String UNKEYED = "without a key";
  private static final String ANSWER = "UPDATE idempotency_record";

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void theDatabaseAlone() throws Exception {
    assumeTrue(PgBench.isThere(), "pgbench is not installed");
    Map<String, UnaryOperator<List<SentStatement>>> changes = new LinkedHashMap<>();
    changes.put(AS_SENT, UnaryOperator.identity());
    changes.put("record with the order", CeilingSpeed::recordWithTheOrder);
    changes.put("commit without waiting", CeilingSpeed::commitWithoutWaiting);
    try (Laboratory laboratory = new Laboratory()) {
      PostgresDatabase database = laboratory.createDatabase("ceiling");
      Site site = laboratory.start(database);
      Map<String, PgBench> benches = new LinkedHashMap<>();
      benches.put(
          UNKEYED, new PgBench(Shop.open(site), database, Kind.UNKEYED, settings.clients()));
      changes.forEach(
          (name, change) ->
              benches.put(
                  name,
                  new PgBench(Shop.open(site), database, Kind.FIRST, settings.clients(), change)));
      site.server().stop();

      Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
      benches.forEach((name, bench) -> subjects.put(name, () -> bench.run(settings.slice())));
      Rounds seen = Rounds.of(settings.rounds(), subjects);
      benches.values().forEach(PgBench::check);
      System.out.printf(
          "%n== The database alone: %d clients ==%n%s%s%n",
          settings.clients(), Laboratory.describe(site.rows()), seen.table());
      changes.keySet().forEach(name -> System.out.print(seen.throughput(name, UNKEYED).line()));
    }
  }

  /** No claim at all: the completed record is inserted in the statement of the order. */
  private static List<SentStatement> recordWithTheOrder(List<SentStatement> order) {
    return order.stream()
        .filter(sent -> !sent.sql().startsWith("SET LOCAL lock_timeout"))
        .filter(sent -> !sent.sql().startsWith("INSERT INTO idempotency_record"))
        .map(sent -> sent.sql().contains(ANSWER) ? insertingTheAnswer(sent) : sent)
        .toList();
  }

  /** The answer is the end of the statement, and the last of its values is the claim's owner. */
  private static SentStatement insertingTheAnswer(SentStatement sent) {
    int owner = sent.values().size();
    String insert =
        """
        INSERT INTO idempotency_record
          (status, headers, body, tenant, idempotency_key, fingerprint, state, created_at,
           completed_at, expires_at)
        VALUES ($%d, $%d, $%d, $%d, $%d, repeat('f', 67), 'COMPLETED', now(), now(),
                now() + interval '1 day')"""
            .formatted(owner - 5, owner - 4, owner - 3, owner - 2, owner - 1);
    String writes = sent.sql().substring(0, sent.sql().indexOf(ANSWER));
    return new SentStatement(writes + insert, sent.values(), sent.atOnce());
  }

  /** Not durable: no way of sharing the wait for the disk can gain more. */
  private static List<SentStatement> commitWithoutWaiting(List<SentStatement> order) {
    List<SentStatement> changed = new ArrayList<>(order);
    changed.add(2, new SentStatement("SET LOCAL synchronous_commit = off", List.of(), true));
    return changed;
  }
}
