package org.justonce.order;

import java.util.Optional;
import java.util.function.Function;
import org.justonce.order.value.AuthorizationStatus;
import org.justonce.order.value.Door;
import org.justonce.order.value.PaymentOutcome;
import org.justonce.order.value.Refusal;

/** How a payment fact ended. */
public sealed interface PaymentResult {

  /** What the case that it is makes of it. Whoever asks answers for every case that there is. */
  <T> T map(
      Function<? super Applied, ? extends T> applied,
      Function<? super AlreadyPaid, ? extends T> alreadyPaid,
      Function<? super Refused, ? extends T> refused);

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
        refused -> door.keepsRefused() ? PaymentOutcome.UNAPPLIED : PaymentOutcome.CONFLICT);
  }

  /**
   * The fact settled the order, now.
   *
   * @param order empty for callbacks and messages, whose senders are not shown it, unless it is
   *     captured manually
   */
  record Applied(Optional<OrderView> order) implements PaymentResult {

    @Override
    public <T> T map(
        Function<? super Applied, ? extends T> applied,
        Function<? super AlreadyPaid, ? extends T> alreadyPaid,
        Function<? super Refused, ? extends T> refused) {
      return applied.apply(this);
    }
  }

  /**
   * The fact had settled this order before; nothing was changed.
   *
   * @param difference what the fact says otherwise now; empty when it is the same. A door that does
   *     not keep refused money is given the refusal instead.
   */
  record AlreadyPaid(OrderView order, Optional<Refusal> difference) implements PaymentResult {

    @Override
    public <T> T map(
        Function<? super Applied, ? extends T> applied,
        Function<? super AlreadyPaid, ? extends T> alreadyPaid,
        Function<? super Refused, ? extends T> refused) {
      return alreadyPaid.apply(this);
    }
  }

  /** The fact was refused; a door that keeps refused money has recorded it as unapplied. */
  record Refused(Refusal refusal) implements PaymentResult, Refusal.Result {

    @Override
    public <T> T map(
        Function<? super Applied, ? extends T> applied,
        Function<? super AlreadyPaid, ? extends T> alreadyPaid,
        Function<? super Refused, ? extends T> refused) {
      return refused.apply(this);
    }
  }
}
