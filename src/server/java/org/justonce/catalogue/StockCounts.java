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
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/** Sets stock to the counts in an uploaded file, once per count. The caller locks the products. */
record StockCounts(Database database) {
  /** {@code correctionSum} is the net number of units that all earlier counts have added. */
  private record StockRow(
      String sku, int available, long correctionSum, Integer lastCount, Instant countedAt) {
    StockRow(ResultSet row) throws SQLException {
      this(
          row.getString(1),
          row.getInt(2),
          row.getLong(3),
          row.getObject(4, Integer.class),
          StoredInstant.of(row.getTimestamp(5)));
    }

    /** Subtracts the effect of counts applied since the file was read. Stock never goes below 0. */
    int unitsToMove(ProductChange.Count count, Instant sentAt) {
      if (count.reportedQuantity() == null) {
        return Math.max(-available, count.delta());
      }
      boolean isRepeated =
          count.reportedQuantity().equals(lastCount) && !countedAt.isBefore(sentAt);
      return isRepeated
          ? 0
          : Math.toIntExact(
              Math.max(-available, count.delta() - (correctionSum - count.correctionSumBefore())));
    }
  }

  /** Applies the counts, except to products that already have a count from a later upload. */
  void apply(Map<String, ProductChange.Count> countsBySku, ProductBatchWriter.Source source) {
    if (countsBySku.isEmpty()) {
      return;
    }
    String sql =
        "SELECT sku, available, counted, last_count, counted_at FROM product WHERE sku IN (%s) AND (count_sent_at IS NULL OR count_sent_at <= ?)"
            .formatted(String.join(", ", Collections.nCopies(countsBySku.size(), "?")));
    Timestamp now = Timestamp.from(StoredInstant.now());
    Timestamp sentAt = Timestamp.from(source.sentAt());
    List<Object[]> products = new ArrayList<>();
    List<Object[]> movements = new ArrayList<>();
    for (StockRow stock :
        database.read(
            sql,
            StockRow::new,
            Stream.<Object>concat(countsBySku.keySet().stream(), Stream.of(sentAt)).toArray())) {
      ProductChange.Count count = countsBySku.get(stock.sku());
      int units = stock.unitsToMove(count, source.sentAt());
      products.add(
          new Object[] {units, units, units, count.reportedQuantity(), now, sentAt, stock.sku()});
      if (units != 0) {
        movements.add(
            new Object[] {
              stock.sku(),
              source.reference(),
              Identifiers.next(),
              units,
              stock.available() + units,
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
