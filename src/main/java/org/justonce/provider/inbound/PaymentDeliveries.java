package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.application.TenantScope;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.Inbox;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResult;
import org.justonce.order.PaymentReversalService;
import org.justonce.order.UnappliedPayments;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.order.value.MoneyNote;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.provider.Callback;
import org.justonce.provider.PaymentEvent;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderEvents;
import org.justonce.provider.checkout.CheckoutSessionStore;
import org.justonce.provider.checkout.PaymentRequests;

/** What the delivery of a payment provider's event does, once, whichever way it comes. */
@ApplicationScoped
public class PaymentDeliveries {

  /** In place of a provider, for messages whose type says nothing about one. */
  private static final String OF_MESSAGES = "queue";

  private Inbox inbox;
  private OrderService orders;
  private UnappliedPayments unapplied;
  private CheckoutSessionStore pages;
  private SharedAccounts accounts;
  private PaymentProviders providers;
  private PaymentReversalService reversals;
  private PaymentRequests requests;
  private AuthorizationEvents holds;
  private ProviderEvents events;

  /** For the container. */
  PaymentDeliveries() {}

  @Inject
  public PaymentDeliveries(
      Inbox inbox,
      OrderService orders,
      UnappliedPayments unapplied,
      CheckoutSessionStore pages,
      SharedAccounts accounts,
      PaymentProviders providers,
      PaymentReversalService reversals,
      PaymentRequests requests,
      AuthorizationEvents holds,
      ProviderEvents events) {
    this.holds = holds;
    this.inbox = inbox;
    this.orders = orders;
    this.unapplied = unapplied;
    this.pages = pages;
    this.accounts = accounts;
    this.providers = providers;
    this.reversals = reversals;
    this.requests = requests;
    this.events = events;
  }

  /**
   * Applies a message of the queue.
   *
   * <p>Transaction: mandatory, that of the inbox row.
   *
   * @throws PaymentEventReader.Unreadable when the body cannot be understood: redelivered, then
   *     dead
   */
  @Transactional(Transactional.TxType.MANDATORY)
  DeliveryOutcome applyMessage(Delivery delivery) {
    return apply(OF_MESSAGES, PaymentEventReader.ofMessage(delivery.body()), delivery, Door.QUEUE);
  }

  /** Notes that a message of the queue came once more. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  DeliveryOutcome noteDuplicateMessage(Delivery delivery) {
    return stop(PaymentEventReader.ofMessage(delivery.body()), arrival(delivery, Door.QUEUE));
  }

  /**
   * Takes a callback of the given provider.
   *
   * <p>Transaction: a new one, committed when this returns, with inbox row, payment and order.
   *
   * @throws PaymentEventReader.Unreadable when the body is no event: 400, and the id is still new
   * @throws org.justonce.messaging.MessageIdReusedException when the id came with another body: 409
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public DeliveryOutcome receiveCallback(String provider, Delivery delivery) {
    Supplier<PaymentEvent> event = () -> PaymentEventReader.ofCallback(provider, delivery.body());
    return inbox
        .once(
            delivery,
            () ->
                accounts
                    .assign(provider, event.get(), delivery.body())
                    .map(own -> apply(provider, own, delivery, Door.CALLBACK))
                    .orElse(DeliveryOutcome.NOTHING_NEW))
        .orElseGet(() -> stop(event.get(), arrival(delivery, Door.CALLBACK)));
  }

  /**
   * Takes what was found by asking the provider, through the inbox of its webhooks. What is known
   * already leaves no trace.
   *
   * <p>Transaction: a new one.
   *
   * @param wasDue whether a webhook should have brought it by now
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void receiveFound(String provider, Callback.Genuine found, boolean wasDue) {
    Delivery delivery = found.from(provider);
    PaymentEvent event = PaymentEventReader.ofCallback(provider, found.event());
    holds.noteCapture(event, found.event(), () -> accounts.hasOurMark(provider, found.event()));
    if (!events.isKnown(delivery) && !isRecorded(event)) {
      inbox.once(
          delivery,
          () ->
              accounts
                  .assign(provider, event, found.event())
                  .filter(own -> own.equals(event) || !isRecorded(own))
                  .map(own -> applyFound(provider, own, delivery, wasDue && own.equals(event)))
                  .orElse(DeliveryOutcome.NOTHING_NEW));
    }
  }

  private boolean isRecorded(PaymentEvent event) {
    return event instanceof PaymentEvent.Settled settled && unapplied.isRecorded(settled.fact());
  }

  private DeliveryOutcome applyFound(
      String provider, PaymentEvent event, Delivery delivery, boolean wasMissed) {
    DeliveryOutcome outcome = apply(provider, event, delivery, Door.CALLBACK);
    event
        .typeOfMoney()
        .filter(type -> wasMissed)
        .ifPresent(
            type -> events.keep(provider, delivery, ProviderEvents.Reason.WEBHOOK_MISSED, type));
    return outcome;
  }

  private boolean isOfOtherApplication(String provider, Delivery delivery, Door door) {
    return door == Door.CALLBACK && accounts.lacksOurMark(provider, delivery.body());
  }

  private static Arrival arrival(Delivery delivery, Door door) {
    return new Arrival(door, delivery.messageId(), delivery.body());
  }

  private DeliveryOutcome apply(String provider, PaymentEvent event, Delivery delivery, Door door) {
    Arrival arrival = arrival(delivery, door);
    if (event instanceof PaymentEvent.Settled settled) {
      holds.noteCapture(
          event, delivery.body(), () -> accounts.hasOurMark(provider, delivery.body()));
      return settle(settled.fact(), isOfOtherApplication(provider, delivery, door), arrival);
    }
    if (event instanceof PaymentEvent.OfHold hold) {
      return takeHold(hold, delivery, arrival.withoutEvent());
    }
    if (event instanceof PaymentEvent.Incomplete incomplete) {
      orders.keepUnreadable(incomplete.provider(), incomplete.claimedOrderId(), arrival);
      return DeliveryOutcome.UNREADABLE_DATA.because(incomplete.reason());
    }
    if (event instanceof PaymentEvent.Ended ended) {
      return end(ended, delivery, arrival);
    }
    if (event instanceof PaymentEvent.Processing processing) {
      return pages.noteProcessing(processing, arrival.withoutEvent())
          ? DeliveryOutcome.NOTED
          : keepUnknownPage(processing.provider(), "payment.processing", delivery, door);
    }
    if (event instanceof PaymentEvent.GivenBack back) {
      return giveBack(back.fact(), delivery, arrival.withoutEvent());
    }
    PaymentEvent.Unknown unknown = (PaymentEvent.Unknown) event;
    events.keep(
        provider,
        delivery,
        unknown.type().equals(PaymentEventReader.OF_OTHER_ACCOUNT)
            ? ProviderEvents.Reason.OTHER_ACCOUNT
            : ProviderEvents.Reason.UNKNOWN_TYPE,
        unknown.type());
    return DeliveryOutcome.IGNORED.because(unknown.fault());
  }

  private DeliveryOutcome settle(PaymentFact fact, boolean lacksOurMark, Arrival arrival) {
    if (lacksOurMark && unapplied.keepApart(fact, arrival)) {
      return DeliveryOutcome.OTHER_APPLICATION;
    }
    PaymentResult result = orders.markPaid(TenantScope.ALL, fact, arrival);
    if (result instanceof PaymentResult.Applied
        && arrival.door() == Door.CALLBACK
        && !lacksOurMark) {
      providers
          .find(fact.provider())
          .filter(PaymentProvider::canBeAsked)
          .ifPresent(
              provider ->
                  pages.notePaid(
                      fact,
                      provider.marksPayments()
                          ? Optional.empty()
                          : PaymentEventReader.page(arrival.rawEvent())
                              .or(() -> Optional.of(fact.providerRef()))));
    }
    return DeliveryOutcome.of(result);
  }

  /** A hold without our mark is left to whoever has opened it, even if it names an order here. */
  private DeliveryOutcome takeHold(PaymentEvent.OfHold event, Delivery delivery, Arrival arrival) {
    PaymentFact money = event.fact().money();
    boolean isOurs =
        !isOfOtherApplication(money.provider(), delivery, arrival.door()) || holds.isLive(money);
    return isOurs && holds.take(event, arrival)
        ? DeliveryOutcome.NOTED
        : keepUnknownPage(money.provider(), event.type(), delivery, arrival.door());
  }

  private DeliveryOutcome end(PaymentEvent.Ended ended, Delivery delivery, Arrival arrival) {
    MoneyNote note =
        new MoneyNote(
            ended.type().replace('.', '-'),
            ended.provider(),
            ended.providerRef(),
            ended.reason(),
            arrival.withoutEvent());
    if (requests.endPayment(ended.orderId(), ended.provider(), ended.providerRef(), note)) {
      return DeliveryOutcome.NOTED;
    }
    return keepUnknownPage(ended.provider(), ended.type(), delivery, arrival.door());
  }

  private DeliveryOutcome keepUnknownPage(
      String provider, String type, Delivery delivery, Door door) {
    if (isOfOtherApplication(provider, delivery, door)) {
      return DeliveryOutcome.NOTHING_NEW;
    }
    events.keep(provider, delivery, ProviderEvents.Reason.UNKNOWN_SUBJECT, type);
    return DeliveryOutcome.IGNORED;
  }

  private DeliveryOutcome giveBack(PaymentReversalFact fact, Delivery delivery, Arrival arrival) {
    if (holds.isRelease(fact)) {
      return DeliveryOutcome.NOTHING_NEW;
    }
    ProviderEvents.Reason doubt =
        switch (reversals.take(fact, arrival)) {
          case TAKEN -> null;
          case DOUBLED -> ProviderEvents.Reason.REFUND_DOUBLED;
          // it may have overtaken the end of its hold, which will explain it
          case UNKNOWN_SUBJECT ->
              holds.isLive(fact.payment()) ? null : ProviderEvents.Reason.UNKNOWN_SUBJECT;
          case OTHER_AMOUNT -> ProviderEvents.Reason.OTHER_AMOUNT;
        };
    if (doubt == null) {
      return DeliveryOutcome.NOTED;
    }
    events.keep(fact.payment().provider(), delivery, doubt, fact.change().type());
    return DeliveryOutcome.IGNORED;
  }

  /** The same body has been read when it came first. */
  private DeliveryOutcome stop(PaymentEvent event, Arrival arrival) {
    if (event instanceof PaymentEvent.Settled settled) {
      orders.noteDuplicate(settled.fact(), arrival);
    }
    return DeliveryOutcome.DUPLICATE;
  }
}
