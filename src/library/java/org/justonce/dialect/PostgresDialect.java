package org.justonce.dialect;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.StringJoiner;
import org.justonce.platform.SqlChange;

/**
 * The SQL of PostgreSQL.
 *
 * <p>Source: PostgreSQL documentation, INSERT (ON CONFLICT); "Data-Modifying Statements in WITH".
 */
class PostgresDialect extends SqlDialect {

  private final PostgresClaims claims = new PostgresClaims();

  @Override
  public String kind() {
    return "postgresql";
  }

  /** What the last ANALYZE or VACUUM has found; negative before the first. */
  @Override
  public OptionalLong estimatedRows(Connection connection, String table) throws SQLException {
    try (var statement =
            connection.prepareStatement(
                "SELECT reltuples::bigint FROM pg_class WHERE oid = to_regclass(?)");
        ResultSet row = bind(statement, table).executeQuery()) {
      return row.next() && row.getLong(1) >= 0
          ? OptionalLong.of(row.getLong(1))
          : OptionalLong.empty();
    }
  }

  @Override
  public Map<String, String> schemaPlaceholders() {
    return Map.ofEntries(
        Map.entry("only_derby", "--"),
        Map.entry("only_postgresql", ""),
        Map.entry("timestamp", "TIMESTAMP WITH TIME ZONE"),
        Map.entry("binary", "BYTEA"),
        Map.entry("text", "TEXT"),
        Map.entry("where_leased", "WHERE lease_until IS NOT NULL"),
        Map.entry("where_parked", "WHERE parked_at IS NOT NULL"),
        Map.entry("where_resolved", "WHERE resolved_at IS NOT NULL"),
        Map.entry("where_settled", "WHERE settled_as IS NOT NULL"),
        Map.entry(
            "vacuumed_often",
            "WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 100000)"),
        Map.entry("not_checked_yet", "NOT VALID"));
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public String now() {
    return "clock_timestamp()";
  }

  @Override
  public String nowPlus(Duration duration) {
    return "clock_timestamp() + interval '" + duration.toMillis() + " milliseconds'";
  }

  @Override
  public String nowPlusSeconds() {
    return "clock_timestamp() + ? * interval '1 second'";
  }

  @Override
  public boolean returnsChangedRows() {
    return true;
  }

  @Override
  public boolean hasExpressionIndexes() {
    return true;
  }

  /**
   * Sets the timeout for the long reads of lists and reports. It also turns off cached plans,
   * because the plan for a large tenant does not suit a small one, and JIT, because compiling such
   * a query can take longer than running it.
   */
  @Override
  public void limitStatements(Connection connection, Duration limit) throws SQLException {
    String sql =
        """
        SELECT set_config('plan_cache_mode', 'force_custom_plan', true), set_config('jit', 'off', true),
          CASE WHEN current_setting('statement_timeout')::interval NOT BETWEEN '1ms' AND ?::interval
            THEN set_config('statement_timeout', ?, true) END""";
    try (var statement = connection.prepareStatement(sql)) {
      bind(statement, limit.toMillis() + "ms", limit.toMillis() + "ms").execute();
    }
  }

  private static List<Object> values(List<SqlChange> changes) {
    List<Object> values = new ArrayList<>();
    changes.forEach(change -> values.addAll(change.values()));
    return values;
  }

  /** One round trip: the driver sends the statements together. */
  @Override
  public int[] executeTogether(Connection connection, List<SqlChange> changes) throws SQLException {
    SqlChange all = changes.size() == 1 ? changes.get(0) : inARow(changes);
    try (var statement = connection.prepareStatement(all.sql())) {
      bind(statement, all.values().toArray()).execute();
      int[] rows = new int[changes.size()];
      for (int i = 0; i < rows.length; i++) {
        rows[i] = statement.getUpdateCount();
        statement.getMoreResults();
      }
      return rows;
    }
  }

  private static SqlChange inARow(List<SqlChange> changes) {
    StringJoiner sql = new StringJoiner("; ");
    changes.forEach(change -> sql.add(change.sql()));
    return new SqlChange(sql.toString(), values(changes));
  }

  /** Planned each time: a plan that was made for a small table would read all of a grown one. */
  @Override
  public int executeForEach(Connection connection, String change, List<String> ids)
      throws SQLException {
    String sql = "SET LOCAL plan_cache_mode = force_custom_plan; " + change + " AND id = ANY (?)";
    try (var statement = connection.prepareStatement(sql)) {
      statement.setArray(1, connection.createArrayOf("varchar", ids.toArray()));
      statement.execute();
      statement.getMoreResults();
      return statement.getUpdateCount();
    }
  }

  /** One round trip, too; each of the two statements has a snapshot of its own. */
  @Override
  public Inserted insertAndLook(
      Connection connection, SqlChange insert, String query, Object... values) throws SQLException {
    List<Object> all = new ArrayList<>(insert.values());
    Collections.addAll(all, values);
    try (var statement = connection.prepareStatement(ifAbsent(insert.sql()) + "; " + query)) {
      bind(statement, all.toArray()).execute();
      boolean isNew = statement.getUpdateCount() == 1;
      statement.getMoreResults();
      return new Inserted(isNew, statement.getResultSet().next());
    }
  }

  @Override
  public int insertIfAbsent(Connection connection, String insert, Object... values)
      throws SQLException {
    try (var statement = connection.prepareStatement(ifAbsent(insert))) {
      return bind(statement, values).executeUpdate();
    }
  }

  @Override
  public Claim claimByInsert(Connection connection, String insert, Duration wait, Object... values)
      throws SQLException {
    return claims.byInsert(connection, ifAbsent(insert), wait, values);
  }

  @Override
  public Claim claimByUpdate(Connection connection, String update, Duration wait, Object... values)
      throws SQLException {
    return claims.byUpdate(connection, update, wait, values);
  }

  /**
   * With its target named, a table that has lost its key fails, and does not take everything twice.
   */
  private String ifAbsent(String insert) {
    return insert
        + " ON CONFLICT "
        + ClaimedTable.of(insert).map(table -> "(" + table.keyColumns + ") ").orElse("")
        + "DO NOTHING";
  }

  /**
   * Deletes a batch in one statement, which always uses the index on the due time. The clock is
   * read in subqueries, since a volatile function cannot bound an index scan. The bound {@code
   * from} skips the dead index entries of earlier batches. And sorting is off, so the planner
   * cannot prefer a table scan when it guesses the number of expired rows wrongly.
   */
  @Override
  public PurgedBatch purge(Connection connection, PurgeRule rule, Timestamp from, int limit)
      throws SQLException {
    String sql =
        """
        SET LOCAL enable_sort = off;
        WITH chosen AS MATERIALIZED (
          SELECT ctid AS place, %2$s AS due FROM %1$s WHERE %3$s%4$s
          ORDER BY %2$s LIMIT %5$d FOR UPDATE SKIP LOCKED),
        gone AS (
          DELETE FROM %1$s WHERE ctid = ANY (ARRAY(SELECT place FROM chosen)) AND %3$s RETURNING 1)
        SELECT (SELECT count(*) FROM gone), count(*), max(due) FROM chosen"""
            .formatted(
                rule.table(),
                rule.due(),
                rule.whereOver(
                    "(SELECT " + now() + ")", "(SELECT " + nowPlus(rule.age().negated()) + ")"),
                from == null ? "" : " AND " + rule.due() + " >= ?",
                limit);
    try (var statement = connection.prepareStatement(sql)) {
      bind(statement, from == null ? NOTHING : new Object[] {from}).execute();
      statement.getMoreResults();
      ResultSet counts = statement.getResultSet();
      counts.next();
      return new PurgedBatch(counts.getInt(1), counts.getInt(2) == limit, counts.getTimestamp(3));
    }
  }
}
