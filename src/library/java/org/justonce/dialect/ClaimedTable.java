package org.justonce.dialect;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.platform.SqlChange;

/**
 * A table whose key decides which of several concurrent inserts wins. Callers pass only an INSERT.
 * PostgreSQL also needs the key's columns for {@code ON CONFLICT}, and the other databases read or
 * lock the row first, so their dialects recover the key from the statement. If that is impossible,
 * they just run the INSERT.
 */
enum ClaimedTable {
  IDEMPOTENCY_RECORD("tenant, idempotency_key"),
  INBOX("consumer, message_id"),
  MESSAGE_FAILURE("consumer, message_id, body_hash"),
  OUTBOX("stream, sequence");

  final String table = name().toLowerCase(Locale.ROOT);

  /** The names of the key's columns, separated by commas. */
  final String keyColumns;

  ClaimedTable(String key) {
    this.keyColumns = key;
  }

  /** Returns the table that the INSERT writes to; empty if it is not one of these. */
  static Optional<ClaimedTable> of(String insertSql) {
    int start = "INSERT INTO ".length();
    return Stream.of(values())
        .filter(
            candidate ->
                insertSql.startsWith(candidate.table, start)
                    && Character.isWhitespace(insertSql.charAt(start + candidate.table.length())))
        .findFirst();
  }

  /**
   * Whether the loser of this INSERT must leave the winner's row unlocked. The loser of a number in
   * the outbox goes on with the next, while the relay updates the winner's row.
   */
  static boolean leavesWinnerUnlocked(String insertSql) {
    return of(insertSql).equals(Optional.of(OUTBOX));
  }

  /** Returns a query, with its parameters, for the row that has the INSERT's primary key. */
  static Optional<SqlChange> selectByKeyOf(String insertSql, Object... values) {
    return of(insertSql)
        .flatMap(
            candidate ->
                candidate
                    .keyValues(insertSql, values)
                    .map(
                        key ->
                            SqlChange.of(
                                "SELECT 1 FROM %s WHERE %s = ?"
                                    .formatted(
                                        candidate.table,
                                        candidate.keyColumns.replace(", ", " = ? AND ")),
                                key)));
  }

  /** The INSERT's primary key values; empty unless they and all before them are parameters. */
  private Optional<Object[]> keyValues(String insertSql, Object... values) {
    String[] partsBetweenParentheses = insertSql.replaceAll("\\s", "").split("[()]", -1);
    List<String> columns = List.of(partsBetweenParentheses[1].split(",", -1));
    List<Integer> positions = Stream.of(keyColumns.split(", ", -1)).map(columns::indexOf).toList();
    return !positions.contains(-1)
            && partsBetweenParentheses.length > 3
            && partsBetweenParentheses[3].startsWith("?,".repeat(Collections.max(positions) + 1))
        ? Optional.of(positions.stream().map(position -> values[position]).toArray())
        : Optional.empty();
  }
}
