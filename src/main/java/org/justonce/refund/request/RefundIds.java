package org.justonce.refund.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.justonce.order.id.OrderIds;
import org.justonce.payment.receipt.Refundable;
import org.justonce.payment.receipt.ReportedRefund;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.Identifiers;
import org.justonce.refund.RefundOrder;

/**
 * Derives refund ids from their requests, so that a request repeated after a database restore gets
 * the same id, and the same idempotency key at the provider. The rules must never change.
 */
public final class RefundIds {

  private RefundIds() {}

  /**
   * Derives the id from the shop's refund reference or else the idempotency key; random if neither.
   *
   * @param usedIds the ids of the order's refunds, to skip when an expired key is used again
   */
  public static String of(String orderId, RefundOrder command, List<String> usedIds) {
    // After a restore, another attempt of the order may be the one that is paid.
    String firstId = OrderIds.firstAttempt(orderId);
    if (command.reference() != null) {
      return hashToUuid(firstId, "reference", command.reference());
    }
    return command.idempotencyKey() == null
        ? Identifiers.next()
        : firstUnused(
            hashToUuid(
                firstId, "key", command.idempotencyKey(), String.valueOf(command.amountMinor())),
            usedIds);
  }

  /**
   * The id of the next refund of a payment that belongs to no order.
   *
   * @param reported the provider's refunds, which include failed refunds lost in a database restore
   */
  public static String of(Refundable payment, List<String> usedIds, List<ReportedRefund> reported) {
    return firstUnused(
        hashToUuid(
            payment.provider(), payment.providerRef(), String.valueOf(payment.refundableMinor())),
        Stream.concat(
                usedIds.stream(),
                reported.stream()
                    .filter(refund -> refund.status() == RefundStatus.FAILED)
                    .map(ReportedRefund::refundId))
            .toList());
  }

  /** The id of one part, counted from 0, of a refund that spans several payments. */
  public static String ofPart(String requestId, int part) {
    return part == 0 ? requestId : hashToUuid(requestId, String.valueOf(part));
  }

  private static String firstUnused(String id, List<String> used) {
    return used.contains(id) ? firstUnused(hashToUuid(id, "again"), used) : id;
  }

  private static String hashToUuid(String... names) {
    return UUID.nameUUIDFromBytes(String.join("\n", names).getBytes(UTF_8)).toString();
  }
}
