package org.justonce.order;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Optional;
import org.justonce.order.authorization.AuthorizationStore;
import org.justonce.order.authorization.AuthorizationView;
import org.justonce.order.authorization.PaymentAuthorization;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AuthorizationStatus;
import org.justonce.order.value.Door;
import org.justonce.order.value.MoneyNote;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderWorkDue;
import org.justonce.order.value.Refusal;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.StoredInstant;

/**
 * Keeps an order and its authorizations in step, and tells of their changes. All methods join the
 * caller's transaction, which has locked the order.
 */
@NodeSingleton
class AuthorizationLedger {

  private final AuthorizationStore store;
  private final OrderStore orders;
  private final PaymentLedger payments;
  private final OrderHistory history;
  private final Event<ProviderWorkDue> work;

  @Inject
  AuthorizationLedger(
      AuthorizationStore store,
      OrderStore orders,
      PaymentLedger payments,
      OrderHistory history,
      Event<ProviderWorkDue> work) {
    this.store = store;
    this.orders = orders;
    this.payments = payments;
    this.history = history;
    this.work = work;
  }

  /** Without a query unless the order is captured manually. */
  List<PaymentAuthorization> of(Order order) {
    return order.isManualCapture() ? store.ofOrder(order.id()) : List.of();
  }

  /** Makes a hold the order's own if the order can use it, and else has it released. */
  void admit(Order order, PaymentAuthorization hold, Arrival arrival) {
    if (!order.isWaiting()) {
      follow(order);
    } else if (!hold.covers(order.totalMinor(), order.currency())) {
      release(order, hold, OrderProblem.AMOUNT_MISMATCH.code());
    } else if (order.isHeld()) {
      release(order, hold, PaymentAuthorization.SECOND);
    } else {
      hold.announce();
      order.show(hold);
      note(order, hold.note("authorized", null, arrival));
      tell(order, hold, "order.authorized", "", JSON.createObjectBuilder());
    }
  }

  void capture(Order order, PaymentAuthorization hold, long amountMinor, Arrival arrival) {
    hold.beginCapture(amountMinor);
    begin(order, hold, hold.note("capture-requested", null, arrival));
  }

  void release(Order order, PaymentAuthorization hold, String reason) {
    hold.beginRelease(reason);
    begin(order, hold, hold.note("release-requested", reason, Arrival.byNobody()));
  }

  private void begin(Order order, PaymentAuthorization hold, MoneyNote note) {
    show(order, hold);
    note(order, note);
    work.fire(new ProviderWorkDue(note.provider()));
  }

  /**
   * After the order has ended, releases what it does not need. A capture that was sent goes on
   * until its outcome is known, unless an operator has booked its money.
   */
  void follow(Order order) {
    for (PaymentAuthorization hold :
        order.isWaiting() ? List.<PaymentAuthorization>of() : of(order)) {
      Optional<Payment> paid = payment(hold).filter(payment -> payment.isAppliedTo(order));
      if (hold.isCaptureSent()) {
        paid.ifPresent(payment -> captured(order, hold, payment.factFor(order)));
      } else if (hold.status().securesOrder()) {
        release(order, hold, "order-ended");
      }
      paid.ifPresent(payment -> order.show(hold));
    }
  }

  /** Money that is only held pays no order, whoever takes it for a payment. */
  Optional<Refusal> refusalToBook(Order order, PaymentFact fact, Door door) {
    return of(order).stream()
        .filter(hold -> hold.isOf(fact) && hold.status().securesOrder())
        .filter(hold -> door != Door.OPERATOR || !hold.isCaptureSent())
        .findFirst()
        .map(
            hold ->
                new Refusal(
                    OrderProblem.ORDER_STATE_CONFLICT,
                    "This payment is only authorized. Capture it to pay the order."));
  }

  /** The payment with the hold's reference, whoever has reported it. */
  Optional<Payment> payment(PaymentAuthorization hold) {
    return payments.find(hold.money());
  }

  /**
   * Takes a provider's report of a payment, before that is booked.
   *
   * @return whether it is a capture that pays the order though it is less than the total
   */
  boolean takeReport(Order order, PaymentFact fact) {
    Optional<PaymentAuthorization> source =
        of(order).stream().filter(hold -> hold.isOf(fact)).findFirst();
    source.ifPresent(hold -> captured(order, hold, fact));
    return source.filter(hold -> settles(order, hold, fact)).isPresent();
  }

  static boolean settles(Order order, PaymentAuthorization hold, PaymentFact captured) {
    return hold.covers(order.totalMinor(), order.currency())
        && captured.amountMinor() < order.totalMinor();
  }

  void captured(Order order, PaymentAuthorization hold, PaymentFact money) {
    if (!hold.is(AuthorizationStatus.CAPTURED)) {
      hold.captured(money.amountMinor(), StoredInstant.now());
      store.forgetRelease(hold);
      show(order, hold);
    }
  }

  void failCapture(Order order, PaymentAuthorization hold, String reason, Arrival arrival) {
    MoneyNote note = hold.note("capture-failed", reason, arrival);
    hold.failCapture(reason);
    show(order, hold);
    failed(order, hold, note);
  }

  private void failed(Order order, PaymentAuthorization hold, MoneyNote note) {
    note(order, note);
    tell(
        order,
        hold,
        "order.capture-failed",
        hold.failedCaptures() + " " + note.amountMinor(),
        JSON.createObjectBuilder()
            .add("attempt", hold.failedCaptures())
            .add("amountMinor", note.amountMinor())
            .add("reason", note.reason()));
  }

  /** Ends a live hold without money. */
  void end(Order order, PaymentAuthorization hold, boolean isCancelled, Arrival arrival) {
    Optional<MoneyNote> failure =
        Optional.of(hold.note("capture-failed", "authorization-ended", arrival))
            .filter(any -> hold.is(AuthorizationStatus.CAPTURING));
    failure.ifPresent(note -> hold.failCapture(note.reason()));
    hold.end(isCancelled, StoredInstant.now());
    store.forgetRelease(hold);
    show(order, hold);
    failure.ifPresent(note -> failed(order, hold, note));
    note(order, hold.note("authorization-ended", hold.reason(), arrival));
    if (hold.isAnnounced()) {
      tell(order, hold, "order.authorization-ended", "", JSON.createObjectBuilder());
    }
  }

  /** Has the order take the change of a hold, if that is its own. */
  void show(Order order, PaymentAuthorization hold) {
    if (order.shows(hold)) {
      order.show(hold);
    }
  }

  private void note(Order order, MoneyNote note) {
    history.noted(order.id(), note, StoredInstant.now());
  }

  private void tell(
      Order order, PaymentAuthorization hold, String type, String subject, JsonObjectBuilder more) {
    orders.tellAbout(
        order,
        type,
        hold.id() + subject,
        more.add("authorization", AuthorizationView.of(hold).json()),
        StoredInstant.now());
  }
}
