package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.Inbox;
import org.justonce.order.HistoryNote;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResult;
import org.justonce.order.UnappliedPayments;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.provider.PaymentEvent;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderEventStore;
import org.justonce.provider.ProviderEventStore.Reason;
import org.justonce.provider.WebhookResult;
import org.justonce.provider.checkout.CheckoutSessionStore;
import org.justonce.provider.checkout.PaymentRequests;
import org.justonce.refund.booking.PaymentReversalService;
import org.justonce.sql.StoredInstant;
import org.justonce.text.Sha256;

/** Applies each payment provider's event once, whether it came by webhook, queue or lookup. */
@ApplicationScoped
public class PaymentDeliveries {

  /** The provider name that is recorded for a queue message of an unknown type. */
  private static final String QUEUE_SOURCE = "queue";

  private Inbox inbox;
  private OrderService orders;
  private UnappliedPayments unappliedPayments;
  private CheckoutSessionStore checkouts;
  private SharedAccounts sharedAccounts;
  private PaymentProviders providers;
  private PaymentReversalService reversals;
  private PaymentRequests paymentRequests;
  private AuthorizationEvents authorizationEvents;
  private ProviderEventStore eventStore;

  /** For the container. */
  PaymentDeliveries() {}

  @Inject
  public PaymentDeliveries(
      Inbox inbox,
      OrderService orders,
      UnappliedPayments unappliedPayments,
      CheckoutSessionStore checkouts,
      SharedAccounts sharedAccounts,
      PaymentProviders providers,
      PaymentReversalService reversals,
      PaymentRequests paymentRequests,
      AuthorizationEvents authorizationEvents,
      ProviderEventStore eventStore) {
    this.authorizationEvents = authorizationEvents;
    this.inbox = inbox;
    this.orders = orders;
    this.unappliedPayments = unappliedPayments;
    this.checkouts = checkouts;
    this.sharedAccounts = sharedAccounts;
    this.providers = providers;
    this.reversals = reversals;
    this.paymentRequests = paymentRequests;
    this.eventStore = eventStore;
  }

  /**
   * Applies a message from the queue.
   *
   * <p>Transaction: mandatory, shared with the inbox row that deduplicates the message.
   *
   * @throws PaymentEventReader.Unreadable when the body cannot be parsed: the message is
   *     redelivered, then dead-lettered
   */
  @Transactional(Transactional.TxType.MANDATORY)
  DeliveryOutcome applyMessage(Delivery delivery) {
    return apply(
        QUEUE_SOURCE,
        PaymentEventReader.ofMessage(delivery.body()),
        delivery,
        arrival(delivery, Door.QUEUE));
  }

  /** Records that a queue message was delivered again. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  DeliveryOutcome recordDuplicateMessage(Delivery delivery) {
    return recordDuplicate(
        PaymentEventReader.ofMessage(delivery.body()), arrival(delivery, Door.QUEUE));
  }

  /**
   * Keeps the money of a dead letter that is being discarded, once, without changing any order.
   *
   * @return the payment, refund or dispute that it reports, if that is readable
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public Optional<PaymentFact> keepDiscarded(String messageId, String text) {
    PaymentEvent event = PaymentEventReader.ofDeadLetter(QUEUE_SOURCE, text);
    // The message's own id may be unusable, or in use for another body.
    Delivery delivery = new Delivery("discarded-payments", Sha256.hex(messageId + text), text);
    Arrival arrival = arrival(delivery, Door.QUEUE);
    return switch (event) {
      case PaymentEvent.Settled(PaymentFact fact) -> {
        unappliedPayments.recordDiscarded(fact, arrival);
        yield Optional.of(fact);
      }
      case PaymentEvent.GivenBack(PaymentReversalFact fact) -> {
        eventStore.record(
            fact.payment().provider(), delivery, Reason.DISCARDED, fact.change().type());
        yield Optional.of(fact.payment());
      }
      case PaymentEvent.Incomplete _ -> {
        inbox.once(delivery, () -> apply(QUEUE_SOURCE, event, delivery, arrival));
        yield Optional.empty();
      }
      case PaymentEvent.OfHold _,
          PaymentEvent.Processing _,
          PaymentEvent.Ended _,
          PaymentEvent.Unknown _ ->
          Optional.empty();
    };
  }

  /**
   * Applies a webhook (the channel {@code Door.CALLBACK}) from the given provider.
   *
   * <p>Transaction: a new one, committed when this returns, with inbox row, payment and order.
   *
   * @throws PaymentEventReader.Unreadable for a malformed body: 400, and the id stays unused
   * @throws org.justonce.messaging.MessageIdReusedException when the id came with another body: 409
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public DeliveryOutcome receiveWebhook(String provider, WebhookResult.Verified webhook) {
    Delivery delivery = webhook.toDelivery(provider);
    Arrival arrival = arrival(delivery, webhook);
    Supplier<PaymentEvent> event = () -> PaymentEventReader.ofCallback(provider, delivery.body());
    return inbox
        .once(
            delivery,
            () ->
                sharedAccounts
                    .assignToOwner(provider, event.get(), delivery.body())
                    .map(ownedEvent -> apply(provider, ownedEvent, delivery, arrival))
                    .orElse(DeliveryOutcome.REDUNDANT))
        .orElseGet(() -> recordDuplicate(event.get(), arrival));
  }

  /**
   * Applies an event that a lookup or poll returned, through the same inbox as webhooks. An event
   * that is already known is skipped without a record.
   *
   * <p>Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void receivePolledEvent(
      String provider, WebhookResult.Verified polledEvent, boolean isWebhookOverdue) {
    Delivery delivery = polledEvent.toDelivery(provider);
    Arrival arrival = arrival(delivery, polledEvent);
    PaymentEvent event = PaymentEventReader.ofCallback(provider, polledEvent.body());
    authorizationEvents.linkCapture(
        event,
        polledEvent.body(),
        () -> sharedAccounts.hasOurInstallationId(provider, polledEvent.body()));
    if (!eventStore.isInInbox(delivery) && !confirmIfRecorded(event, arrival)) {
      inbox.once(
          delivery,
          () ->
              sharedAccounts
                  .assignToOwner(provider, event, polledEvent.body())
                  .filter(
                      ownedEvent ->
                          ownedEvent.equals(event) || !confirmIfRecorded(ownedEvent, arrival))
                  .map(
                      ownedEvent ->
                          applyPolledEvent(
                              provider,
                              ownedEvent,
                              delivery,
                              arrival,
                              isWebhookOverdue && ownedEvent.equals(event)))
                  .orElse(DeliveryOutcome.REDUNDANT));
    }
  }

  /** Whether the event was applied before. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public boolean isKnown(String provider, WebhookResult.Verified event) {
    return eventStore.isInInbox(event.toDelivery(provider));
  }

  private boolean confirmIfRecorded(PaymentEvent event, Arrival arrival) {
    boolean isRecorded =
        event instanceof PaymentEvent.Settled settled
            && unappliedPayments.confirmIfRecorded(settled.fact(), arrival);
    if (isRecorded) {
      authorizationEvents.recordUntrackedEnd(event, arrival.rawEvent());
    }
    return isRecorded;
  }

  private DeliveryOutcome applyPolledEvent(
      String provider,
      PaymentEvent event,
      Delivery delivery,
      Arrival arrival,
      boolean isWebhookMissed) {
    DeliveryOutcome outcome = apply(provider, event, delivery, arrival);
    event
        .typeOfMoney() // empty unless the event moved money
        .filter(type -> isWebhookMissed)
        .ifPresent(type -> eventStore.record(provider, delivery, Reason.WEBHOOK_MISSED, type));
    return outcome;
  }

  private boolean isOfOtherApplication(String provider, Delivery delivery, Door channel) {
    return channel == Door.CALLBACK
        && sharedAccounts.lacksOurInstallationId(provider, delivery.body());
  }

  private static Arrival arrival(Delivery delivery, Door channel) {
    return new Arrival(channel, delivery.messageId(), delivery.body())
        .withValueDate(PaymentEventReader.valueDate(delivery.body()));
  }

  private static Arrival arrival(Delivery delivery, WebhookResult.Verified event) {
    Arrival arrival = arrival(delivery, Door.CALLBACK);
    Instant time = event.movement().time();
    return time == null || time.isAfter(StoredInstant.now().plus(Duration.ofDays(1)))
        ? arrival
        : arrival.withValueDate(BusinessTime.dayOf(time));
  }

  private DeliveryOutcome apply(
      String provider, PaymentEvent event, Delivery delivery, Arrival arrival) {
    Door channel = arrival.door();
    return switch (event) {
      case PaymentEvent.Settled(PaymentFact fact) -> {
        authorizationEvents.linkCapture(
            event,
            delivery.body(),
            () -> sharedAccounts.hasOurInstallationId(provider, delivery.body()));
        DeliveryOutcome outcome =
            settle(fact, isOfOtherApplication(provider, delivery, channel), delivery, arrival);
        authorizationEvents.recordUntrackedEnd(event, delivery.body());
        yield outcome;
      }
      case PaymentEvent.OfHold hold -> applyHold(hold, delivery, arrival.withoutEvent());
      case PaymentEvent.Incomplete incomplete -> {
        orders.recordUnreadable(incomplete.provider(), incomplete.claimedOrderId(), arrival);
        yield DeliveryOutcome.UNREADABLE_DATA.withDetail(incomplete.reason());
      }
      case PaymentEvent.Ended ended -> endAttempt(ended, delivery, arrival);
      case PaymentEvent.Processing processing ->
          checkouts.recordProcessing(processing, arrival.withoutEvent())
              ? DeliveryOutcome.NOTED
              : recordUnmatchedEvent(
                  processing.provider(), "payment.processing", delivery, channel);
      case PaymentEvent.GivenBack(PaymentReversalFact fact) ->
          applyReversal(fact, delivery, arrival.withoutEvent());
      case PaymentEvent.Unknown(String type, String fault) -> {
        boolean isOfOtherAccount = type.equals(PaymentEventReader.OF_OTHER_ACCOUNT);
        eventStore.record(
            provider,
            delivery,
            isOfOtherAccount ? Reason.OTHER_ACCOUNT : Reason.UNKNOWN_TYPE,
            type);
        yield DeliveryOutcome.IGNORED.withDetail(fault);
      }
    };
  }

  private DeliveryOutcome settle(
      PaymentFact fact, boolean isOfOtherApplication, Delivery delivery, Arrival arrival) {
    if (isOfOtherApplication && unappliedPayments.recordForOtherApplication(fact, arrival)) {
      return DeliveryOutcome.PAYMENT_OF_OTHER_APPLICATION;
    }
    PaymentResult result = orders.markPaid(TenantScope.ALL, fact, arrival);
    if (result.isCaptureOfOtherAmount()) {
      eventStore.record(fact.provider(), delivery, Reason.OTHER_AMOUNT, "payment.settled");
    }
    if (result instanceof PaymentResult.Applied
        && arrival.door() == Door.CALLBACK
        && !isOfOtherApplication) {
      providers
          .find(fact.provider())
          .filter(PaymentProvider::canBeAsked) // supports status lookups
          .ifPresent(
              provider ->
                  checkouts.recordPaid(
                      fact,
                      provider.marksPayments()
                          ? Optional.empty()
                          : PaymentEventReader.page(arrival.rawEvent())
                              .or(() -> Optional.of(fact.providerRef()))));
    }
    return DeliveryOutcome.of(result);
  }

  /** Ignores a new authorization hold of another application, even if it names an order here. */
  private DeliveryOutcome applyHold(PaymentEvent.OfHold event, Delivery delivery, Arrival arrival) {
    PaymentFact payment = event.fact().payment();
    boolean isOurs =
        !isOfOtherApplication(payment.provider(), delivery, arrival.door())
            || authorizationEvents.hasActiveHold(payment);
    if (isOurs && authorizationEvents.tryApply(event, arrival)) {
      return DeliveryOutcome.NOTED;
    }
    // Only the provider's own word may keep a refund out of the books.
    if (arrival.door() == Door.CALLBACK) {
      authorizationEvents.recordUntrackedEnd(event, delivery.body());
    }
    return recordUnmatchedEvent(payment.provider(), event.type(), delivery, arrival.door());
  }

  private DeliveryOutcome endAttempt(PaymentEvent.Ended ended, Delivery delivery, Arrival arrival) {
    HistoryNote note =
        new HistoryNote(
            ended.type().replace('.', '-'),
            ended.provider(),
            ended.providerRef(),
            ended.reason(),
            arrival.withoutEvent());
    if (paymentRequests.endPayment(ended.orderId(), ended.provider(), ended.providerRef(), note)) {
      return DeliveryOutcome.NOTED;
    }
    return recordUnmatchedEvent(ended.provider(), ended.type(), delivery, arrival.door());
  }

  private DeliveryOutcome recordUnmatchedEvent(
      String provider, String type, Delivery delivery, Door channel) {
    if (isOfOtherApplication(provider, delivery, channel)) {
      return DeliveryOutcome.REDUNDANT;
    }
    eventStore.record(provider, delivery, Reason.UNKNOWN_SUBJECT, type);
    return DeliveryOutcome.IGNORED;
  }

  private DeliveryOutcome applyReversal(
      PaymentReversalFact fact, Delivery delivery, Arrival arrival) {
    if (authorizationEvents.tryMatchRelease(fact)) {
      return DeliveryOutcome.REDUNDANT;
    }
    Reason anomaly =
        switch (reversals.record(fact, arrival)) {
          case RECORDED -> null;
          case DUPLICATE_REFUND -> Reason.REFUND_DOUBLED;
          // The release of a hold may be reported as a refund before the hold's end is reported.
          case UNMATCHED ->
              authorizationEvents.hasActiveHold(fact.payment()) ? null : Reason.UNKNOWN_SUBJECT;
          case AMOUNT_MISMATCH -> Reason.OTHER_AMOUNT;
        };
    if (anomaly == null) {
      return DeliveryOutcome.NOTED;
    }
    eventStore.record(fact.payment().provider(), delivery, anomaly, fact.change().type());
    return DeliveryOutcome.IGNORED;
  }

  private DeliveryOutcome recordDuplicate(PaymentEvent event, Arrival arrival) {
    if (event instanceof PaymentEvent.Settled settled) {
      orders.recordDuplicate(settled.fact(), arrival);
    }
    return DeliveryOutcome.DUPLICATE;
  }
}
