package org.justonce.accounting.journal;

import java.sql.ResultSet;
import java.sql.SQLException;

/** Tells apart the entries that a statement shows on lines of their own. */
public enum EntryCategory {
  ORDINARY("is_uncaptured IS NULL AND (payment_id IS NOT NULL OR order_id IS NOT NULL)"),
  /** The write-off of the part of a hold that was not captured, which is no bad debt. */
  NOT_CAPTURED("payment_id IS NULL AND is_uncaptured = 1"),
  /** A refund or dispute whose payment and order are unknown, such as one from before Justonce. */
  UNKNOWN_PAYMENT("payment_id IS NULL AND order_id IS NULL");

  /** Selects the category's entries. "payment_id IS NULL" matches a partial index. */
  final String condition;

  EntryCategory(String condition) {
    this.condition = condition;
  }

  static EntryCategory of(ResultSet row) throws SQLException {
    if (row.getInt("is_uncaptured") == 1) {
      return NOT_CAPTURED;
    }
    return row.getString("payment_id") == null && row.getString("order_id") == null
        ? UNKNOWN_PAYMENT
        : ORDINARY;
  }
}
