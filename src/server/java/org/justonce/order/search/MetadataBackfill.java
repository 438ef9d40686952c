package org.justonce.order.search;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.justonce.dialect.SqlQuery;
import org.justonce.node.json.StoredJson;
import org.justonce.node.paging.ListCursor;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;
import org.justonce.sql.ListQuery;

/**
 * Adds orders to the metadata search index that were placed before a metadata key became
 * searchable, by an earlier release, or by a node with other settings. Nodes may run it
 * concurrently.
 *
 * <p>Transaction: required, one for each method.
 */
@ApplicationScoped
@Transactional
public class MetadataBackfill {

  private static final String SELECT = "SELECT created_at, id, metadata FROM customer_order";

  private Database database;
  private MetadataIndex index;

  /** For the container. */
  MetadataBackfill() {}

  @Inject
  public MetadataBackfill(Database database, MetadataIndex index) {
    this.database = database;
    this.index = index;
  }

  /**
   * The result of scanning one batch of orders.
   *
   * @param unindexedOrderIds the ids of the orders that lack an entry in the index
   * @param last the position of the batch's last order; null when there are no more orders
   */
  public record Batch(List<String> unindexedOrderIds, ListCursor last) {}

  private record Row(String id, Instant placedAt, List<IndexEntry> entries) {}

  /** The creation time up to which all orders are indexed by this key. */
  public Instant completeUntil(String key) {
    return new ListQuery("SELECT words_until FROM indexed_metadata_key")
        .and("metadata_key = ? AND words_until IS NOT NULL", key)
        .firstRow(database, row -> row.getTimestamp(1).toInstant())
        .orElse(Instant.EPOCH);
  }

  /** Notes that all orders up to this time are indexed by the key. */
  public void markComplete(String key, Instant until) {
    Timestamp time = Timestamp.from(until);
    String update =
        "UPDATE indexed_metadata_key SET words_until = ? WHERE metadata_key = ? AND (words_until IS NULL OR words_until < ?)";
    if (database.execute(update, time, key, time) == 0) {
      database.insertIfAbsent(
          "INSERT INTO indexed_metadata_key (metadata_key, complete_until, words_until) VALUES (?, ?, ?)",
          key,
          time,
          time);
    }
  }

  /**
   * Reads the next orders that were placed in a period, the newest first.
   *
   * @param from exclusive
   * @param until inclusive
   * @param after the last order of the previous batch; null for the first batch
   */
  public Batch read(Instant from, Instant until, ListCursor after, int limit) {
    List<Row> rows =
        new ListQuery(SELECT)
            .and("created_at > ?", from)
            .and("created_at <= ?", until)
            .orderBy("created_at DESC", "id DESC")
            .after(after, ListCursor::keys)
            .rows(database, this::row, limit);
    List<Row> missing = new ArrayList<>(rows);
    missing.removeIf(row -> row.entries().isEmpty());
    if (!missing.isEmpty()) {
      Set<String> indexed =
          new HashSet<>(
              new ListQuery("SELECT order_id, metadata_key FROM order_metadata_index")
                  .and("order_id IN (?)", missing.stream().map(Row::id).toList())
                  .and("placed_at IS NOT NULL")
                  .rows(database, row -> row.getString(1) + row.getString(2), Integer.MAX_VALUE));
      missing.removeIf(
          row -> row.entries().stream().allMatch(each -> indexed.contains(row.id() + each.key())));
    }
    Row last = rows.size() < limit ? null : rows.get(limit - 1);
    return new Batch(
        missing.stream().map(Row::id).toList(),
        last == null ? null : new ListCursor(last.placedAt(), last.id()));
  }

  /** Indexes one order under its lock, so that a concurrent erasure is not undone. */
  public void index(String orderId) {
    for (Row order : database.lock(new SqlQuery<>(SELECT + " WHERE id = ?", this::row), orderId)) {
      for (IndexEntry entry : order.entries()) {
        SqlChange insert = MetadataIndex.insert(orderId, order.placedAt(), List.of(entry));
        database.insertIfAbsent(insert.sql(), insert.values().toArray());
      }
      database.execute(
          "UPDATE order_metadata_index SET placed_at = ? WHERE order_id = ? AND placed_at IS NULL",
          Timestamp.from(order.placedAt()),
          orderId);
    }
  }

  private Row row(ResultSet row) throws SQLException {
    String metadata = row.getString("metadata");
    return new Row(
        row.getString("id"),
        row.getTimestamp("created_at").toInstant(),
        metadata == null ? List.of() : index.entriesOf(StoredJson.parseObject(metadata)));
  }
}
