package org.justonce.order;

import java.util.Optional;
import java.util.function.Function;
import org.justonce.application.Refusal;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentOutcome;
import org.justonce.payment.hold.AuthorizationStatus;

/** How a payment fact ended. */
public sealed interface PaymentResult {

  /** Applies the function for the kind of this result. */
  default <T> T map(
      Function<Applied, T> ifApplied,
      Function<AlreadyPaid, T> ifPaid,
      Function<Refused, T> ifRefused) {
    if (this instanceof Applied applied) {
      return ifApplied.apply(applied);
    }
    return this instanceof AlreadyPaid paid ? ifPaid.apply(paid) : ifRefused.apply((Refused) this);
  }

  /** Whether the provider has captured another amount of the order's hold than we requested. */
  default boolean isCaptureOfOtherAmount() {
    Optional<OrderView> order =
        map(Applied::order, paid -> Optional.of(paid.order()), refused -> Optional.empty());
    return order
        .map(OrderView::authorization)
        .filter(hold -> hold.status() == AuthorizationStatus.CAPTURED && hold.reason() != null)
        .isPresent();
  }

  /** As the metrics count it. */
  default PaymentOutcome outcome(Door door) {
    return map(
        applied -> PaymentOutcome.APPLIED,
        paid -> PaymentOutcome.ALREADY_PAID,
        refused -> door.isFromProvider() ? PaymentOutcome.UNAPPLIED : PaymentOutcome.CONFLICT);
  }

  /**
   * The payment was applied now, and pays all or part of the order.
   *
   * @param order empty for callbacks and messages, whose senders are not shown it, unless it is
   *     captured manually
   */
  record Applied(Optional<OrderView> order) implements PaymentResult {}

  /**
   * The fact had settled this order before; nothing was changed.
   *
   * @param difference what the fact says otherwise now; empty when it is the same. A door that does
   *     not keep refused money is given the refusal instead.
   */
  record AlreadyPaid(OrderView order, Optional<Refusal> difference) implements PaymentResult {}

  /** The fact was refused; a door that keeps refused money has recorded it as unapplied. */
  record Refused(Refusal refusal) implements PaymentResult, Refusal.Result {}
}
