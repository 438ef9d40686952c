package org.justonce.platform;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A table of the layers whose primary key decides between concurrent inserts. */
enum ClaimedTable {
  IDEMPOTENCY_RECORD("tenant, idempotency_key"),
  INBOX("consumer, message_id"),
  MESSAGE_FAILURE("consumer, message_id, body_hash");

  final String table = name().toLowerCase(Locale.ROOT);
  final String key;

  ClaimedTable(String key) {
    this.key = key;
  }

  /** Empty for an insert into another table. */
  static Optional<ClaimedTable> of(String insert) {
    int start = "INSERT INTO ".length();
    return Stream.of(values())
        .filter(
            one ->
                insert.startsWith(one.table, start)
                    && Character.isWhitespace(insert.charAt(start + one.table.length())))
        .findFirst();
  }

  /** A query for the row that an insert would make, and its values. */
  static Optional<SqlChange> rowOf(String insert, Object... values) {
    return of(insert)
        .flatMap(
            one ->
                one.keyIn(insert, values)
                    .map(
                        key ->
                            SqlChange.of(
                                "SELECT 1 FROM %s WHERE %s = ?"
                                    .formatted(one.table, one.key.replace(", ", " = ? AND ")),
                                key)));
  }

  /** Empty unless the insert has parameters up to the key's last column. */
  private Optional<Object[]> keyIn(String insert, Object... values) {
    String[] lists = insert.replaceAll("\\s", "").split("[()]", -1);
    List<String> columns = List.of(lists[1].split(",", -1));
    List<Integer> places = Stream.of(key.split(", ", -1)).map(columns::indexOf).toList();
    return !places.contains(-1)
            && lists.length > 3
            && lists[3].startsWith("?,".repeat(Collections.max(places) + 1))
        ? Optional.of(places.stream().map(place -> values[place]).toArray())
        : Optional.empty();
  }
}
