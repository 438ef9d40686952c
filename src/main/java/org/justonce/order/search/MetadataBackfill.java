package org.justonce.order.search;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.application.json.StoredJson;
import org.justonce.application.paging.ListCursor;
import org.justonce.platform.Database;
import org.justonce.platform.ListQuery;
import org.justonce.platform.SqlQuery;

/**
 * Adds orders to the metadata search index that were placed before a metadata key became
 * searchable, or by a node with an older release or other settings. Nodes may run it concurrently.
 *
 * <p>Transaction: required, one for each method.
 */
@ApplicationScoped
@Transactional
public class MetadataBackfill {

  private Database database;

  /** For the container. */
  MetadataBackfill() {}

  @Inject
  public MetadataBackfill(Database database) {
    this.database = database;
  }

  /**
   * The result of scanning one batch of orders.
   *
   * @param unindexedOrderIds the ids of the orders that have the key, but are not in the index
   * @param last the position of the batch's last order; null when there are no more orders
   */
  public record Batch(List<String> unindexedOrderIds, ListCursor last) {}

  private record Row(ListCursor cursor, String metadata) {}

  /** The creation time up to which all orders are indexed by this key. */
  public Instant completeUntil(String key) {
    return new ListQuery("SELECT complete_until FROM indexed_metadata_key")
        .and("metadata_key = ?", key)
        .firstRow(database, row -> row.getTimestamp(1).toInstant())
        .orElse(Instant.EPOCH);
  }

  /** Notes that all orders up to this time are indexed by the key. */
  public void markComplete(String key, Instant until) {
    Timestamp time = Timestamp.from(until);
    String update =
        "UPDATE indexed_metadata_key SET complete_until = ? WHERE metadata_key = ? AND complete_until < ?";
    if (database.execute(update, time, key, time) == 0) {
      database.insertIfAbsent(
          "INSERT INTO indexed_metadata_key (metadata_key, complete_until) VALUES (?, ?)",
          key,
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
  public Batch read(String key, Instant from, Instant until, ListCursor after, int limit) {
    List<Row> rows =
        new ListQuery("SELECT created_at, id, metadata FROM customer_order")
            .and("created_at > ?", from)
            .and("created_at <= ?", until)
            .orderBy("created_at DESC", "id DESC")
            .after(after, ListCursor::keys)
            .rows(
                database,
                row ->
                    new Row(
                        new ListCursor(row.getTimestamp(1).toInstant(), row.getString(2)),
                        row.getString(3)),
                limit);
    List<String> missing =
        new ArrayList<>(
            rows.stream()
                .filter(row -> value(row.metadata(), key).isPresent())
                .map(row -> row.cursor().id())
                .toList());
    if (!missing.isEmpty()) {
      missing.removeAll(
          new ListQuery("SELECT order_id FROM order_metadata_index")
              .and("order_id IN (?)", missing)
              .and("metadata_key = ?", key)
              .rows(database, row -> row.getString(1), limit));
    }
    return new Batch(missing, rows.size() < limit ? null : rows.get(limit - 1).cursor());
  }

  /** Indexes one order under its lock, so that a concurrent erasure is not undone. */
  public void index(String orderId, String key) {
    database
        .lock(
            new SqlQuery<>(
                "SELECT metadata FROM customer_order WHERE id = ?",
                row -> value(row.getString(1), key)),
            orderId)
        .stream()
        .flatMap(Optional::stream)
        .forEach(
            text ->
                database.insertIfAbsent(
                    MetadataIndex.INSERT, orderId, key, MetadataIndex.hash(text)));
  }

  private static Optional<String> value(String metadata, String key) {
    return metadata == null
        ? Optional.empty()
        : MetadataIndex.value(StoredJson.parseObject(metadata), key);
  }
}
