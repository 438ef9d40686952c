package org.justonce.order;

import java.sql.Timestamp;
import java.time.Instant;
import org.justonce.order.receipt.Claim;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReceiptPart;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Door;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.StoredInstant;

/**
 * Adds rows to a receipt. Each gets a reference of its own, such as {@code tx-1#share-2}, which the
 * unique indexes need and the API shows as {@code bookedRef}. Transaction: the caller's.
 */
public record PaymentShareStore(PaymentStore payments, Database database) {

  /** Records a provider's further report under the reference of a receipt, as unapplied. */
  public Payment addReport(Receipt receipt, PaymentFact fact, Arrival arrival, Instant now) {
    int number = 2;
    while (!payments.recordUnapplied(
        fact.asShare(number), arrival, now, OrderProblem.PAYMENT_REFERENCE_USED)) {
      number++;
    }
    database.execute(
        "UPDATE payment SET shared_ref = ?, receipt_id = ? WHERE provider = ? AND provider_ref = ?",
        fact.providerRef(),
        receipt.id(),
        fact.provider(),
        fact.asShare(number).providerRef());
    return payments.find(fact.asShare(number)).orElseThrow();
  }

  /**
   * Records a share of a payment, as unapplied. The share has the original payment's timestamp, so
   * that the daily report does not change.
   *
   * @param earlierShares how many shares were added since the receipt was loaded
   */
  public Payment addShare(
      Receipt receipt,
      Payment original,
      int earlierShares,
      String orderId,
      long amountMinor,
      String reason) {
    String id = Identifiers.next();
    int number = 2 + earlierShares;
    while (!database.insertIfAbsent(
        """
        INSERT INTO payment (id, receipt_id, provider, provider_ref, shared_ref, split_id, status, claimed_order_id,
          amount_minor, currency, reason, door, recorded_at, tenant, claim)
        VALUES (?, ?, ?, ?, ?, ?, 'UNAPPLIED', ?, ?, ?, ?, 'OPERATOR', ?, ?, ?)""",
        id,
        receipt.id(),
        receipt.provider(),
        PaymentFact.shareOf(receipt.providerRef(), number),
        receipt.providerRef(),
        original.id(),
        orderId,
        amountMinor,
        original.currency(),
        reason,
        Timestamp.from(original.recordedAt()),
        original.tenant(),
        original.isUnconfirmedClaim() ? Claim.OPEN.name() : null)) {
      number++;
    }
    return payments.find(id).orElseThrow();
  }

  /**
   * Records the copy of a payment under {@code provider:reference}, applied to the fact's order.
   */
  Payment addRenamedCopy(Payment original, PaymentFact fact, Instant now) {
    payments.recordNew(fact.withNamedReference(), Door.OPERATOR, now);
    Payment copy = payments.find(fact.withNamedReference()).orElseThrow();
    copy.setClaim(original.isUnconfirmedClaim() ? Claim.OPEN : Claim.CONFIRMED);
    payments.receipts().link(copy.id(), payments.receipts().of(original.id()).id());
    return copy;
  }

  /** Whether a provider's report is recorded, as the row with its reference or as a further one. */
  public boolean isRecorded(Payment first, PaymentFact fact) {
    return first.isRepeatedBy(fact)
        || payments.ofReceipt(first.id()).stream()
            .anyMatch(
                row ->
                    row.isShare()
                        && row.door() != Door.OPERATOR
                        && row.reportedRef().equals(fact.providerRef())
                        && row.isRepeatedBy(fact));
  }

  /**
   * Dismisses the further reports that only repeat the first. A node of 1.1.0 records them when it
   * takes the order that a payment has left for the one that its sender named.
   */
  public void dismissRepeats(Receipt receipt) {
    Payment first = payments.find(receipt.id()).orElseThrow();
    for (ReceiptPart part : receipt.parts()) {
      if (first.formerOrderId() != null
          && part.use() == ReceiptPart.Use.POSSIBLE_DUPLICATE
          && first.isRepeatedBy(
              new PaymentFact(
                  receipt.provider(),
                  receipt.providerRef(),
                  part.claimedOrderId(),
                  part.amountMinor(),
                  part.currency()))) {
        payments
            .find(part.id())
            .orElseThrow()
            .end(
                ResolutionAction.DISMISS,
                Decision.byProvider(receipt.provider(), "It repeats the first report."),
                StoredInstant.now());
      }
    }
  }

  /** Whether another provider has booked this Stripe payment. Stripe's ids are globally unique. */
  public boolean isBookedAtOtherProvider(Payment payment) {
    return payment.providerRef().startsWith("pi_")
        && !database
            .readWithoutWaiting(
                "SELECT 1 FROM payment WHERE provider_ref = ? AND provider <> ? AND status IN ('APPLIED', 'REFUNDED')",
                row -> true,
                payment.providerRef(),
                payment.provider())
            .isEmpty();
  }

  /** Whether the payment is readable, and belongs to no other application or provider. */
  public boolean isOurs(Payment payment) {
    return payment.isReadable()
        && !payment.isOfOtherApplication()
        && !isBookedAtOtherProvider(payment);
  }
}
