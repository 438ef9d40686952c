package org.justonce.order;

import java.sql.Timestamp;
import java.time.Instant;
import org.justonce.order.journal.SourceTable;
import org.justonce.order.receipt.Claim;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.order.value.PaymentFact;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlChange;

/** The statements that insert a payment. The column {@code door} is the channel it came by. */
final class PaymentInserts {

  private static final String INSERT =
      """
      INSERT INTO payment
        (id, provider, provider_ref, status, order_id, claimed_order_id, amount_minor, currency,
         reason, door, raw_event, recorded_at, tenant, claim, journaled_as)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";

  private PaymentInserts() {}

  /** Inserts a payment that is applied to the order that it names. The caller journals it. */
  static SqlChange applied(String id, PaymentFact payment, Door channel, Instant now) {
    return SqlChange.of(
        INSERT,
        id,
        payment.provider(),
        payment.providerRef(),
        Payment.Status.APPLIED.name(),
        payment.orderId(),
        payment.orderId(),
        payment.amountMinor(),
        payment.currency(),
        null,
        channel.name(),
        null,
        Timestamp.from(now),
        null,
        channel.keepsRefused() ? null : Claim.OPEN.name(),
        SourceTable.appliedTo(payment.orderId()));
  }

  /** Inserts a payment that no order accepts. The tenant is set if the provider serves only one. */
  static SqlChange unapplied(
      PaymentFact payment, String reason, Arrival arrival, Instant now, String tenant) {
    return SqlChange.of(
        INSERT,
        Identifiers.next(),
        payment.provider(),
        payment.providerRef(),
        Payment.Status.UNAPPLIED.name(),
        null,
        payment.orderId(),
        payment.amountMinor(),
        payment.currency(),
        reason,
        arrival.door().name(),
        arrival.rawEvent(),
        Timestamp.from(now),
        tenant,
        null,
        null);
  }

  /** Inserts an unreadable payment event; {@code claimedOrderId} is null if it names no order. */
  static SqlChange unreadable(
      String provider, String claimedOrderId, Arrival arrival, Instant now, String tenant) {
    return SqlChange.of(
        INSERT,
        Identifiers.next(),
        provider,
        null,
        Payment.Status.UNAPPLIED.name(),
        null,
        claimedOrderId,
        null,
        null,
        PaymentStore.UNREADABLE_DATA,
        arrival.door().name(),
        arrival.rawEvent(),
        Timestamp.from(now),
        tenant,
        null,
        null);
  }
}
