package org.justonce.accounting.journal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.justonce.node.json.Nfc;

/**
 * A place where the journal holds an amount: one payment, refund, dispute or write-off, as far as
 * it belongs to one order or to none. The fields that do not apply are null.
 *
 * @param sourceId the id of the payment, the refund or dispute, or the order of a write-off. A
 *     refund that only an operator has noted has the id of its payment
 * @param providerRef the reference by which the provider knows the payment
 * @param reversalRef the provider's id of the refund or dispute
 */
public record Position(
    EntryKind subject,
    String sourceId,
    String currency,
    String provider,
    String providerRef,
    String reversalRef,
    String paymentId,
    String tenant,
    String orderId,
    String orderReference) {

  static final String COLUMNS =
      "subject, source_id, currency, provider, provider_ref, reversal_ref, payment_id, tenant, order_id, order_reference";

  public Position {
    providerRef = Nfc.normalize(providerRef);
    reversalRef = Nfc.normalize(reversalRef);
  }

  static Position read(ResultSet row) throws SQLException {
    return new Position(
        EntryKind.valueOf(row.getString("subject")),
        row.getString("source_id"),
        row.getString("currency"),
        row.getString("provider"),
        row.getString("provider_ref"),
        row.getString("reversal_ref"),
        row.getString("payment_id"),
        row.getString("tenant"),
        row.getString("order_id"),
        row.getString("order_reference"));
  }

  /** The values of {@link #COLUMNS}. */
  List<Object> values() {
    return Arrays.asList(
        subject.name(),
        sourceId,
        currency,
        provider,
        providerRef,
        reversalRef,
        paymentId,
        tenant,
        orderId,
        orderReference);
  }

  boolean hasSourceOf(Position other) {
    return subject == other.subject && sourceId.equals(other.sourceId);
  }

  /** Whether an amount that passes between the two is the same movement at the provider. */
  boolean isSameMovementAs(Position other) {
    if (subject != other.subject
        || subject == EntryKind.WRITE_OFF
        || !provider.equals(other.provider)
        || !currency.equals(other.currency)) {
      return false;
    }
    return subject == EntryKind.PAYMENT
        ? providerRef.equals(other.providerRef)
        : hasSourceOf(other) || reversalRef == null || other.reversalRef == null;
  }
}
