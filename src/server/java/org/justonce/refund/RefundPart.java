package org.justonce.refund;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.payment.receipt.Refundable;
import org.justonce.payment.receipt.ReportedRefund;

/**
 * The part of a refund request that is taken from one payment.
 *
 * @param id the id of this part's refund
 * @param existingRefund the provider's refund with this id, if a database restore lost our record
 */
public record RefundPart(
    String id, Refundable payment, long amountMinor, Optional<ReportedRefund> existingRefund) {

  /**
   * Splits an amount over payments. It prefers a payment with exactly this refundable amount, then
   * the first payment with more, and otherwise uses all payments in turn.
   *
   * @return the payments used, each with the amount taken from it; the sum may fall short
   */
  public static List<Refundable> allocate(long amountMinor, List<Refundable> payments) {
    List<Refundable> sources =
        Stream.concat(
                payments.stream().filter(source -> source.refundableMinor() == amountMinor),
                payments.stream().filter(source -> source.refundableMinor() > amountMinor))
            .findFirst()
            .map(List::of)
            .orElse(payments);
    List<Refundable> allocations = new ArrayList<>();
    long unallocatedMinor = amountMinor;
    for (Refundable source : sources) {
      Refundable allocation = source.limitedTo(unallocatedMinor);
      if (allocation.refundableMinor() > 0) {
        allocations.add(allocation);
        unallocatedMinor -= allocation.refundableMinor();
      }
    }
    return allocations;
  }
}
