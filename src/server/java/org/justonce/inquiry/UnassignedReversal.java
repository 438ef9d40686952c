package org.justonce.inquiry;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.justonce.node.paging.Sort;

/**
 * A refund or dispute that an operator must assign to the parts of its receipt.
 *
 * @param paymentId a payment of the receipt that the caller may see
 */
public record UnassignedReversal(
    String id, Instant at, String paymentId, Long amountMinor, String currency)
    implements Sort.Row {

  static UnassignedReversal read(ResultSet row) throws SQLException {
    Instant at = row.getTimestamp(2).toInstant();
    return new UnassignedReversal(
        row.getString(1), at, row.getString(3), row.getLong(4), row.getString(5));
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("at", at.toString())
        .add("paymentId", paymentId)
        .add("amountMinor", amountMinor)
        .add("currency", currency)
        .build();
  }
}
