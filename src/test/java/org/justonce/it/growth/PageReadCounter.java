package org.justonce.it.growth;

import java.util.Map;
import java.util.stream.Collectors;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.PostgresDatabase;

/** Counts the PostgreSQL pages that the server's SQL statements read, from memory or disk. */
final class PageReadCounter {

  private final Rows rows;

  /** The total cost of all calls of one statement. */
  record Cost(String sql, long calls, long pages) {

    long pagesPerCall() {
      return pages / Math.max(1, calls);
    }
  }

  PageReadCounter(Rows superuser) {
    this.rows = superuser;
    rows.run("CREATE EXTENSION pg_stat_statements");
  }

  /** The costs by statement id while the action runs, including those of background work. */
  Map<String, Cost> measure(Runnable action) {
    rows.run("SELECT pg_stat_statements_reset()");
    action.run();
    return sinceLastReset();
  }

  /** The costs by statement id since the last measurement began, or since the database started. */
  Map<String, Cost> sinceLastReset() {
    return rows
        .run(
            """
            SELECT concat_ws(' ', queryid, calls, shared_blks_hit + shared_blks_read + temp_blks_read, query)
            FROM pg_stat_statements WHERE userid = ?::regrole""",
            PostgresDatabase.USER)
        .stream()
        .map(row -> row.replaceAll("\\s+", " ").split(" ", 4))
        .collect(
            Collectors.toMap(
                cells -> cells[0],
                cells -> new Cost(cells[3], Long.parseLong(cells[1]), Long.parseLong(cells[2]))));
  }
}
