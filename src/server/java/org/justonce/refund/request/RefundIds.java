package org.justonce.refund.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.justonce.order.id.OrderIds;
import org.justonce.payment.receipt.Refundable;
import org.justonce.payment.receipt.ReportedRefund;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;

/**
 * Derives refund ids from their requests, so that a request repeated after a database restore gets
 * the same id, and the same idempotency key at the provider. The rules must never change.
 */
public final class RefundIds {

  private RefundIds() {}

  /**
   * Derives the id from the shop's refund reference or else the idempotency key.
   *
   * @param usedIds the ids of the order's refunds, to skip when another caller has an equal key
   */
  public static String of(String orderId, RefundOrder command, List<String> usedIds) {
    // After a restore, another attempt of the order may be the one that is paid.
    return command.reference() == null
        ? firstUnused(ofKey(orderId, command.key(), command.amountMinor()), usedIds)
        : hashToUuid(OrderIds.firstAttempt(orderId), "reference", command.reference());
  }

  /** Those of the used ids that requests with this key and amount, and no reference, have got. */
  static List<String> usedBy(
      String orderId, RefundKey key, long amountMinor, List<String> usedIds) {
    return Stream.iterate(ofKey(orderId, key, amountMinor), usedIds::contains, RefundIds::next)
        .toList();
  }

  private static String ofKey(String orderId, RefundKey key, long amountMinor) {
    return hashToUuid(
        OrderIds.firstAttempt(orderId), "key", key.value(), String.valueOf(amountMinor));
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
    return used.contains(id) ? firstUnused(next(id), used) : id;
  }

  private static String next(String id) {
    return hashToUuid(id, "again");
  }

  private static String hashToUuid(String... names) {
    return UUID.nameUUIDFromBytes(String.join("\n", names).getBytes(UTF_8)).toString();
  }
}
