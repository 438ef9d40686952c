package org.justonce.refund.request;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.order.plan.Plan;
import org.justonce.platform.ProblemException;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundStore;
import org.justonce.refund.RefundStore.KeyUse;
import org.justonce.text.Sha256;

/**
 * A refund request with a key, which makes one refund however late it is retried.
 *
 * @param hash of the request's content. The rules must never change, because the hash is stored.
 */
record KeyedRefund(RefundKey key, String hash) {

  static KeyedRefund ofOrder(String orderId, RefundOrder command) {
    Stream<Object> fields =
        Stream.of(
            "order",
            orderId,
            command.amountMinor(),
            command.reason(),
            command.reference(),
            command.paymentId());
    Stream<String> lines =
        command.returnLines().stream().map(line -> line.quantity() + " " + line.sku()).sorted();
    return new KeyedRefund(command.key(), hashOf(Stream.concat(fields, lines)));
  }

  static KeyedRefund ofPayment(String paymentId, String reason, RefundKey key) {
    return new KeyedRefund(key, hashOf(Stream.of("payment", paymentId, reason)));
  }

  private static String hashOf(Stream<Object> fields) {
    return Sha256.hex(
        fields
            .map(field -> field == null ? "-" : field.toString().length() + ":" + field)
            .collect(Collectors.joining()));
  }

  /**
   * Plans the request. Transaction: the one that holds the lock of the order or payment.
   *
   * @param ofRetry plans a retry, given the first part of its refund
   * @param ofNewKey plans the request if its key is unknown. Executing that plan stores the key.
   */
  Plan<RefundResult> plan(
      RefundStore refunds,
      Function<Refund, Plan<RefundResult>> ofRetry,
      Supplier<Plan<RefundResult>> ofNewKey) {
    KeyUse use = refunds.findKey(key).orElse(null);
    if (use == null) {
      return ofNewKey.get().map(result -> storeKey(refunds, result));
    }
    return use.requestHash().equals(hash)
        ? ofRetry.apply(refunds.find(use.refundId()).orElseThrow())
        : RefundResult.rejected(RefundKey.REUSED);
  }

  private RefundResult storeKey(RefundStore refunds, RefundResult result) {
    List<Refund> parts =
        switch (result) {
          case RefundResult.Accepted accepted -> accepted.parts();
          case RefundResult.Repeated repeated -> repeated.parts();
          case RefundResult.Refused _ -> List.of();
        };
    // The lock does not keep out a concurrent request with this key for another order.
    if (!parts.isEmpty() && !refunds.tryAddKey(key, new KeyUse(hash, parts.getFirst().id()))) {
      throw new ProblemException(RefundKey.REUSED.problem(), RefundKey.REUSED.detail());
    }
    return result;
  }
}
