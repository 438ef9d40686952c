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
 * The ids of refunds follow from their requests. A request that is repeated after a restore of the
 * database so gets its old id, and the provider its old idempotency key. The rules must never
 * change.
 */
public final class RefundIds {

  private RefundIds() {}

  /**
   * By the reference, else by the idempotency key, else random.
   *
   * @param before the ids of the order's refunds: a key that has expired may ask for another one
   */
  public static String of(String orderId, AskRefund command, List<String> before) {
    if (command.reference() != null) {
      return derived(orderId, "reference", command.reference());
    }
    return command.key() == null
        ? Identifiers.next()
        : unused(
            derived(orderId, "key", command.key(), String.valueOf(command.amountMinor())), before);
  }

  /**
   * Of the next refund of an unapplied payment.
   *
   * @param reported by its provider, who remembers the failed refunds that a restore has lost
   */
  public static String of(Refundable payment, List<String> before, List<ReportedRefund> reported) {
    return unused(
        derived(payment.provider(), payment.providerRef(), String.valueOf(payment.leftMinor())),
        Stream.concat(
                before.stream(),
                reported.stream()
                    .filter(one -> one.status() == RefundStatus.FAILED)
                    .map(ReportedRefund::refundId))
            .toList());
  }

  /** Of a part of a request, from 0. */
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
