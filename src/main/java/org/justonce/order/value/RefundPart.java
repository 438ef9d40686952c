package org.justonce.order.value;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a request takes from one payment.
 *
 * @param id of the refund that it becomes
 * @param made what the provider has made under that id before the database was restored
 */
public record RefundPart(
    String id, Refundable payment, long amountMinor, Optional<ReportedRefund> made) {

  /**
   * Splits an amount over as few payments as it needs: one of which exactly so much is left, else
   * the first that has enough, else all in turn.
   *
   * @return the shares; they add up to less than the amount if there is not enough
   */
  public static List<Refundable> shares(long amountMinor, List<Refundable> payments) {
    List<Refundable> sources =
        Stream.concat(
                payments.stream().filter(one -> one.leftMinor() == amountMinor),
                payments.stream().filter(one -> one.leftMinor() > amountMinor))
            .findFirst()
            .map(List::of)
            .orElse(payments);
    List<Refundable> shares = new ArrayList<>();
    long rest = amountMinor;
    for (Refundable source : sources) {
      Refundable share = source.limitedTo(rest);
      if (share.leftMinor() > 0) {
        shares.add(share);
        rest -= share.leftMinor();
      }
    }
    return shares;
  }
}
