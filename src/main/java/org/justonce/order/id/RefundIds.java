package org.justonce.order.id;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.RefundStatus;
import org.justonce.order.value.Refundable;
import org.justonce.order.value.ReportedRefund;
import org.justonce.platform.Identifiers;

/**
 * Derives refund ids from their requests, so that a request repeated after a database restore gets
 * the same id, and the same idempotency key at the provider. The rules must never change.
 */
public final class RefundIds {

  private RefundIds() {}

  /**
   * Derives the id from the reference, or otherwise the idempotency key. Without both it is random.
   *
   * @param usedIds the ids of the order's refunds, since an expired key may request a new refund
   */
  public static String of(String orderId, AskRefund command, List<String> usedIds) {
    if (command.reference() != null) {
      return derived(orderId, "reference", command.reference());
    }
    return command.key() == null
        ? Identifiers.next()
        : unused(
            derived(orderId, "key", command.key(), String.valueOf(command.amountMinor())), usedIds);
  }

  /**
   * The id of the next refund of an unapplied payment.
   *
   * @param reported the provider's refunds, which include failed refunds that a restore has lost
   */
  public static String of(Refundable payment, List<String> usedIds, List<ReportedRefund> reported) {
    return unused(
        derived(
            payment.provider(), payment.providerRef(), String.valueOf(payment.refundableMinor())),
        Stream.concat(
                usedIds.stream(),
                reported.stream()
                    .filter(one -> one.status() == RefundStatus.FAILED)
                    .map(ReportedRefund::refundId))
            .toList());
  }

  /** The id of one part of a refund request. Parts are numbered from 0. */
  public static String ofPart(String requestId, int part) {
    return part == 0 ? requestId : derived(requestId, String.valueOf(part));
  }

  private static String unused(String id, List<String> used) {
    return used.contains(id) ? unused(derived(id, "again"), used) : id;
  }

  private static String derived(String... names) {
    return UUID.nameUUIDFromBytes(String.join("\n", names).getBytes(UTF_8)).toString();
  }
}
