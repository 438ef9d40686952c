package org.justonce.catalogue;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/** Turns stock counts into movements, each count once. The caller has locked the products. */
record StockCounts(Database database) {
  private record Shelf(
      String sku, int available, long counted, Integer lastCount, Instant countedAt) {
    Shelf(ResultSet row) throws SQLException {
      this(
          row.getString(1),
          row.getInt(2),
          row.getLong(3),
          row.getObject(4, Integer.class),
          StoredInstant.of(row.getTimestamp(5)));
    }

    /** Less what other counts have added since it was read. No more is taken than is there. */
    int movement(ProductChange.Count count, Instant sentAt) {
      if (count.figure() == null) {
        return Math.max(-available, count.units());
      }
      boolean isRepeated = count.figure().equals(lastCount) && !countedAt.isBefore(sentAt);
      return isRepeated
          ? 0
          : Math.toIntExact(
              Math.max(-available, count.units() - (counted - count.countedBefore())));
    }
  }

  /** Applies the counts, which are by sku; but not over one that was sent later. */
  void apply(Map<String, ProductChange.Count> counts, ManyProducts.Source source) {
    if (counts.isEmpty()) {
      return;
    }
    String shelves =
        "SELECT sku, available, counted, last_count, counted_at FROM product WHERE sku IN (%s) AND (count_sent_at IS NULL OR count_sent_at <= ?)"
            .formatted(String.join(", ", Collections.nCopies(counts.size(), "?")));
    Timestamp now = Timestamp.from(StoredInstant.now());
    Timestamp sent = Timestamp.from(source.sentAt());
    List<Object[]> products = new ArrayList<>();
    List<Object[]> movements = new ArrayList<>();
    for (Shelf shelf :
        database.read(
            new SqlQuery<>(shelves, Shelf::new),
            Stream.<Object>concat(counts.keySet().stream(), Stream.of(sent)).toArray())) {
      ProductChange.Count count = counts.get(shelf.sku());
      int units = shelf.movement(count, source.sentAt());
      products.add(new Object[] {units, units, units, count.figure(), now, sent, shelf.sku()});
      if (units != 0) {
        movements.add(
            new Object[] {
              shelf.sku(),
              source.reference(),
              Identifiers.next(),
              units,
              shelf.available() + units,
              source.actor(),
              now
            });
      }
    }
    database.executeBatch(
        """
        UPDATE product SET available = available + ?, moved = moved + ?, counted = counted + ?, last_count = ?, counted_at = ?, count_sent_at = ?
        WHERE sku = ?""",
        products);
    database.executeBatch(
        """
        INSERT INTO stock_movement (sku, reference, id, quantity, available, reason, actor, occurred_at)
        VALUES (?, ?, ?, ?, ?, 'Product file', ?, ?)""",
        movements);
  }
}
