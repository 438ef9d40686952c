package org.justonce.order;

import static org.justonce.text.SharedJson.JSON;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.hold.AuthorizationStatus;
import org.justonce.payment.hold.AuthorizationStore;
import org.justonce.payment.hold.AuthorizationView;
import org.justonce.payment.hold.PaymentAuthorization;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.sql.StoredInstant;

/**
 * Changes the status of holds (funds reserved on a card), and updates the order, its history and
 * its events to match. All methods join the caller's transaction, which has locked the order.
 */
@NodeSingleton
record AuthorizationLifecycle(
    AuthorizationStore store,
    OrderStore orders,
    PaymentStore payments,
    OrderHistory history,
    Event<ProviderWorkDue> workDue) {

  @Inject
  AuthorizationLifecycle {}

  /** The order's holds. This costs no query unless the order is captured manually. */
  List<PaymentAuthorization> holdsOf(Order order) {
    return order.isManualCapture() ? store.ofOrder(order.id()) : List.of();
  }

  /** Makes a hold the order's current one if the order can use it, and otherwise releases it. */
  void attachOrRelease(Order order, PaymentAuthorization hold, Arrival arrival) {
    Optional<Payment> payment = findUnconfirmedPayment(order, hold);
    if (payment.isPresent()) {
      payments.markHeld(payment.get());
      attach(order, hold, arrival);
    } else if (!order.isWaiting()) {
      releaseUnneeded(order);
    } else if (!hold.hasAmount(order.totalMinor(), order.currency())) {
      requestRelease(order, hold, PaymentProblem.AMOUNT_MISMATCH.code());
    } else if (order.isHeld()) {
      requestRelease(order, hold, PaymentAuthorization.SECOND_AUTHORIZATION);
    } else {
      attach(order, hold, arrival);
    }
  }

  private void attach(Order order, PaymentAuthorization hold, Arrival arrival) {
    hold.markAttachedToOrder();
    order.setCurrentHold(hold);
    history.noted(order.id(), HistoryNote.of(hold, "authorized", null, arrival));
    publish(order, hold, "order.authorized", "", JSON.createObjectBuilder());
  }

  /** Finds a payment that the shop has recorded for the order, though it is only this hold. */
  Optional<Payment> findUnconfirmedPayment(Order order, PaymentAuthorization hold) {
    return orders.paymentsOf(order).stream()
        .filter(
            payment -> payment.lacksProviderReport() && hold.isMeantBy(payment.factFor(order.id())))
        .findFirst();
  }

  /** Whether the order is unpaid, or was marked as paid by money that this hold only reserves. */
  boolean needs(Order order, PaymentAuthorization hold) {
    return order.isWaiting()
        || findUnconfirmedPayment(order, hold)
            .filter(payment -> payment.confirmation() == PaymentConfirmation.HELD)
            .isPresent();
  }

  void requestCapture(Order order, PaymentAuthorization hold, long amountMinor, Arrival arrival) {
    hold.beginCapture(amountMinor);
    scheduleProviderCall(order, hold, HistoryNote.of(hold, "capture-requested", null, arrival));
  }

  void requestRelease(Order order, PaymentAuthorization hold, String reason) {
    hold.beginRelease(reason);
    scheduleProviderCall(
        order, hold, HistoryNote.of(hold, "release-requested", reason, Arrival.byNobody()));
  }

  private void scheduleProviderCall(Order order, PaymentAuthorization hold, HistoryNote note) {
    copyToOrder(order, hold);
    history.noted(order.id(), note);
    workDue.fire(new ProviderWorkDue(note.provider()));
  }

  /**
   * Releases the holds of an order that is paid, cancelled or expired. A capture that was sent
   * continues until its outcome is known, unless an operator has booked its payment.
   */
  void releaseUnneeded(Order order) {
    for (PaymentAuthorization hold :
        order.isWaiting() ? List.<PaymentAuthorization>of() : holdsOf(order)) {
      if (needs(order, hold)) {
        continue;
      }
      Optional<Payment> appliedPayment =
          findPayment(hold).filter(payment -> payment.isAppliedTo(order.id()));
      if (hold.isCaptureSent()) {
        appliedPayment.ifPresent(payment -> markCaptured(order, hold, payment.factFor(order.id())));
      } else if (hold.status().isHeldOrCapturing()) {
        requestRelease(order, hold, "order-ended");
      }
      appliedPayment.ifPresent(payment -> order.setCurrentHold(hold));
    }
  }

  /** Why a shop's or operator's payment is rejected, if it is only an uncaptured hold. */
  Optional<Refusal> refusalIfUncaptured(Order order, PaymentFact fact, Door channel) {
    return holdsOf(order).stream()
        .filter(hold -> !channel.isFromProvider() && !hold.is(AuthorizationStatus.CAPTURED))
        .filter(hold -> hold.status().isActive() ? hold.isMeantBy(fact) : hold.matches(fact))
        .filter(hold -> channel != Door.OPERATOR || !hold.isCaptureSent())
        .findFirst()
        .map(
            hold ->
                new Refusal(
                    OrderProblem.ORDER_STATE_CONFLICT,
                    hold.status().isHeldOrCapturing()
                        ? "This payment is only authorized. Capture it to pay the order."
                        : "This payment was only authorized, and is " + hold.status() + "."));
  }

  /** Finds the recorded payment that has the hold's provider reference. */
  Optional<Payment> findPayment(PaymentAuthorization hold) {
    return payments.find(hold.asPayment());
  }

  /** Marks and returns the hold that a provider's report of a payment captures; null for none. */
  PaymentAuthorization recordCapture(Order order, PaymentFact fact, Door channel) {
    List<PaymentAuthorization> holds = channel.isFromProvider() ? holdsOf(order) : List.of();
    Optional<PaymentAuthorization> found =
        holds.stream().filter(hold -> hold.matches(fact)).findFirst();
    found.ifPresent(hold -> markCaptured(order, hold, fact));
    return found.orElse(null);
  }

  static boolean isPartialCapture(Order order, PaymentAuthorization hold, PaymentFact captured) {
    return hold.hasAmount(order.totalMinor(), order.currency())
        && captured.amountMinor() < order.totalMinor();
  }

  void markCaptured(Order order, PaymentAuthorization hold, PaymentFact capture) {
    if (!hold.is(AuthorizationStatus.CAPTURED)) {
      hold.markCaptured(capture.amountMinor(), StoredInstant.now());
      deleteReleaseRefund(hold);
      copyToOrder(order, hold);
    }
  }

  /** Deletes a refund that was really the hold's release, and reverses it in the journal. */
  void deleteReleaseRefund(PaymentAuthorization hold) {
    store
        .deleteReleaseRefund(hold)
        .ifPresent(id -> orders.journal().recordDeletedReversal(id, Arrival.byNobody()));
  }

  void failCapture(Order order, PaymentAuthorization hold, String reason, Arrival arrival) {
    HistoryNote note = HistoryNote.of(hold, "capture-failed", reason, arrival);
    hold.failCapture(reason);
    copyToOrder(order, hold);
    reportCaptureFailure(order, hold, note);
  }

  private void reportCaptureFailure(Order order, PaymentAuthorization hold, HistoryNote note) {
    history.noted(order.id(), note);
    publish(
        order,
        hold,
        "order.capture-failed",
        hold.failedCaptures() + " " + note.amountMinor(),
        JSON.createObjectBuilder()
            .add("attempt", hold.failedCaptures())
            .add("amountMinor", note.amountMinor())
            .add("reason", note.reason()));
  }

  /** Ends an active hold that the provider has cancelled or let expire. */
  void end(Order order, PaymentAuthorization hold, boolean isCancelled, Arrival arrival) {
    Optional<HistoryNote> failure =
        Optional.of(HistoryNote.of(hold, "capture-failed", "authorization-ended", arrival))
            .filter(any -> hold.is(AuthorizationStatus.CAPTURING));
    failure.ifPresent(note -> hold.failCapture(note.reason()));
    hold.end(isCancelled, StoredInstant.now());
    deleteReleaseRefund(hold);
    copyToOrder(order, hold);
    failure.ifPresent(note -> reportCaptureFailure(order, hold, note));
    history.noted(order.id(), HistoryNote.of(hold, "authorization-ended", hold.reason(), arrival));
    if (hold.wasAttachedToOrder()) {
      publish(order, hold, "order.authorization-ended", "", JSON.createObjectBuilder());
    }
  }

  /** Updates the order's copy of the hold, if this is the order's current hold. */
  void copyToOrder(Order order, PaymentAuthorization hold) {
    if (order.isCurrentHold(hold)) {
      order.setCurrentHold(hold);
    }
  }

  private void publish(
      Order order,
      PaymentAuthorization hold,
      String type,
      String occurrenceKey,
      JsonObjectBuilder fields) {
    orders.appendEventOnce(
        order,
        OrderEvent.about(
            order,
            type,
            hold.id() + occurrenceKey,
            fields.add("authorization", AuthorizationView.of(hold).json()),
            StoredInstant.now()));
  }
}
