package org.justonce.order;

import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.order.plan.PlanResult;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentOutcome;
import org.justonce.payment.hold.AuthorizationStatus;

/** How a payment fact ended. */
public sealed interface PaymentResult extends PlanResult {

  @Override
  default boolean tookEffect() {
    return switch (this) {
      case Applied _ -> true;
      case AlreadyPaid _, Refused _ -> false;
    };
  }

  /** Whether the provider has captured another amount of the order's hold than we requested. */
  default boolean isCaptureOfOtherAmount() {
    Optional<OrderView> order =
        switch (this) {
          case Applied applied -> applied.order();
          case AlreadyPaid paid -> Optional.of(paid.order());
          case Refused _ -> Optional.empty();
        };
    return order
        .map(OrderView::authorization)
        .filter(hold -> hold.status() == AuthorizationStatus.CAPTURED && hold.reason() != null)
        .isPresent();
  }

  /** As the metrics count it. */
  default PaymentOutcome outcome(Door door) {
    return switch (this) {
      case Applied _ -> PaymentOutcome.APPLIED;
      case AlreadyPaid _ -> PaymentOutcome.ALREADY_PAID;
      case Refused _ -> door.isFromProvider() ? PaymentOutcome.UNAPPLIED : PaymentOutcome.CONFLICT;
    };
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
