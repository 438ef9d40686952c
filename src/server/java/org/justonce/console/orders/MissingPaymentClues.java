package org.justonce.console.orders;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.justonce.admin.ConsumedQueues;
import org.justonce.admin.EventOrderId;
import org.justonce.console.messages.DeadLettersPage;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.PageUrls;
import org.justonce.inquiry.Backlogs;
import org.justonce.inquiry.Ownership;
import org.justonce.messaging.DeadLetters;
import org.justonce.messaging.outbox.OutboxRelay;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.query.PaymentList;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** Hints on the order page at where a missing payment is. An unapplied payment pays no order. */
@Named("missingMoney")
@RequestScoped
public class MissingPaymentClues {

  private static final int MAX_CLUES_PER_KIND = 3;
  private static final int MAX_PAYMENTS = 100;

  @EJB private OutboxRelay outboxRelay;
  @Inject private OrderPage orderPage;
  @Inject private PaymentList payments;
  @Inject private PaymentWhereabouts whereabouts;
  @Inject private Ownership ownership;
  @Inject private Backlogs backlogs;
  @Inject private DeadLetters deadLetterQueues;

  private List<Clue> clues;

  /**
   * A hint, with the text and URL of a link to the page that resolves it; both null for no link.
   */
  public record Clue(String sentence, String link, String address) {

    /** Returns a hint whose page needs the role ops. Other operators are told whom to ask. */
    static Clue forOps(String sentence, String link, String address) {
      return CurrentCaller.get().isAtLeast(Roles.OPS)
          ? new Clue(sentence, link, address)
          : new Clue(sentence + " Ask somebody with the role ops.", null, null);
    }
  }

  /** Returns the hints, most certain first. The list is empty until the order is loaded. */
  public List<Clue> getClues() {
    if (clues == null && orderPage.getOrder() != null) {
      Stream<Clue> otherClues =
          orderPage.isPaid() && orderPage.getOutstandingMinor() == 0
              ? Stream.empty()
              : Stream.of(
                      strayedPayments(),
                      paymentsWithReference(),
                      deadLetters(),
                      ignoredProviderEvents(),
                      paymentsOfSameAmount())
                  .flatMap(found -> found);
      clues = Stream.concat(unappliedPayments(), otherClues).toList();
      if (CurrentCaller.get().isAtLeast(Roles.OPS)
          && clues.isEmpty()
          && orderPage.isAwaitingPayment()) {
        clues = Stream.concat(rejectedWebhooks(), failedMessages()).toList();
      }
    }
    return clues == null ? List.of() : clues;
  }

  /** Finds the order's payments that have gone elsewhere. A split one stands for its shares. */
  private Stream<Clue> strayedPayments() {
    String orderId = orderPage.getOrder().id();
    List<PaymentView> strayed = payments.strayedFrom(orderId, MAX_PAYMENTS);
    List<String> ids = strayed.stream().map(PaymentView::id).toList();
    Set<String> ownIds = ownership.ownPayments(CurrentCaller.scope(), ids);
    return strayed.stream()
        .filter(
            payment ->
                payment.splitFrom() == null
                    || !ownIds.contains(payment.splitFrom())
                    || payment.status() == Payment.Status.REFUNDED)
        .filter(
            payment ->
                payment.status() != Payment.Status.UNAPPLIED || !orderId.equals(payment.order()))
        .flatMap(
            payment ->
                ownIds.contains(payment.id())
                    ? whereaboutsClue(payment, "for this order")
                    : Stream.of(
                        new Clue(
                            "A payment for this order %s."
                                .formatted(PaymentWhereabouts.elsewhere(payment.orderId() != null)),
                            null,
                            null)))
        .distinct();
  }

  private Stream<Clue> whereaboutsClue(PaymentView payment, String relation) {
    return whereabouts.describe(payment, orderPage.getOrder().id()).stream()
        .map(
            fate ->
                paymentClue(
                    "%s arrived %s, and %s.".formatted(amountOf(payment), relation, fate),
                    payment));
  }

  private Stream<Clue> unappliedPayments() {
    return orderPage.getPayments().stream()
        .filter(payment -> payment.status() == Payment.Status.UNAPPLIED)
        .map(
            payment ->
                new Clue(
                    "%s arrived for this order, but was not applied: %s."
                        .formatted(amountOf(payment), unappliedReason(payment)),
                    "Open the payment",
                    PageUrls.of("payment", "id", payment.id())));
  }

  private String unappliedReason(PaymentView payment) {
    String reason = payment.reason();
    if (reason.equals("amount-mismatch")
        && orderPage.isAwaitingPayment()
        && payment.currency().equals(orderPage.currencyOfOrder())) {
      long excessMinor = orderPage.getOrder().balance().excessOf(payment.amountMinor());
      return excessMinor == 0
          ? "another amount was due then"
          : "it is %s %s than is due"
              .formatted(
                  Amounts.format(Math.abs(excessMinor), orderPage.currencyOfOrder()),
                  excessMinor > 0 ? "more" : "less");
    }
    return Timeline.describeReason(reason, orderPage.getOrder().status());
  }

  /** Finds payments that name the order's reference instead of its id, and do not pay it. */
  private Stream<Clue> paymentsWithReference() {
    String reference = orderPage.getOrder().reference();
    if (reference == null) {
      return Stream.empty();
    }
    TimeRange sincePlaced = new TimeRange(placedAt(), null);
    PaymentList.Filter filter =
        new PaymentList.Filter(null, null, null, reference, null, sincePlaced, false);
    return payments.page(filter, new Paging(Sort.NEWEST, null, MAX_PAYMENTS)).stream()
        .filter(payment -> reference.equals(payment.claimedOrderId()))
        .filter(payment -> !orderPage.getOrder().id().equals(payment.order()))
        .limit(MAX_CLUES_PER_KIND)
        .flatMap(
            payment -> whereaboutsClue(payment, "with this order's reference instead of its id"));
  }

  private Clue paymentClue(String sentence, PaymentView payment) {
    return new Clue(
        sentence,
        "Check this payment",
        PageUrls.of("payment", "id", payment.id())
            + "&"
            + PageUrls.parameter("for", orderPage.getId()));
  }

  private Stream<Clue> deadLetters() {
    Clue brokerUnavailable =
        Clue.forOps(
            "The broker is unavailable. A payment result may be waiting there, and is processed when it is back.",
            "See what needs attention",
            "index.xhtml");
    if (!outboxRelay.reachesBroker().orElse(true)) {
      return Stream.of(brokerUnavailable);
    }
    try {
      return deadLetterQueues
          .list(ConsumedQueues.named(null), null, null, DeadLettersPage.MAX_SEARCHED)
          .stream()
          .filter(
              letter ->
                  EventOrderId.extract(letter.message().text())
                      .equals(Optional.of(orderPage.getId())))
          .limit(MAX_CLUES_PER_KIND)
          .map(
              letter ->
                  Clue.forOps(
                      "A payment result for this order failed and is a dead letter.",
                      "Open the dead letter",
                      DeadLettersPage.detailUrlOf(letter)));
    } catch (ProblemException e) {
      return Stream.of(brokerUnavailable);
    }
  }

  private Stream<Clue> ignoredProviderEvents() {
    return backlogs
        .ignoredEventIdsOfOrder(orderPage.getId(), placedAt(), MAX_CLUES_PER_KIND)
        .stream()
        .map(
            id ->
                Clue.forOps(
                    "A provider event about this order was ignored.",
                    "Read the event",
                    PageUrls.of("provider-event", "id", id)));
  }

  /** Finds unapplied payments of the amount due that refer to an unknown order. */
  private Stream<Clue> paymentsOfSameAmount() {
    long dueMinor = orderPage.getOutstandingMinor();
    return payments
        .findWithUnknownOrder(
            dueMinor,
            orderPage.currencyOfOrder(),
            new TimeRange(placedAt(), null),
            MAX_CLUES_PER_KIND)
        .stream()
        .filter(payment -> !orderPage.getId().equals(payment.order()))
        .filter(
            payment ->
                payment.order() == null
                    || !payment.order().equals(orderPage.getOrder().reference()))
        .map(
            payment ->
                paymentClue(
                    "%s, which is what is due, arrived with the reference %s and is unapplied. It names %s."
                        .formatted(
                            Amounts.format(dueMinor, payment.currency()),
                            payment.storedRef(),
                            payment.order() == null
                                ? "no order"
                                : "the unknown order “" + payment.order() + "”"),
                    payment));
  }

  private Stream<Clue> rejectedWebhooks() {
    return backlogs.rejectedWebhooks(placedAt()).count() > 0
        ? Stream.of(
            new Clue(
                "Since it was placed, inbound webhooks were rejected for their signature. Its payment may be among them.",
                "See the rejected inbound webhooks",
                "provider-events.xhtml"))
        : Stream.empty();
  }

  /** Returns a hint if a payment message for any order has failed since this order was placed. */
  private Stream<Clue> failedMessages() {
    return backlogs.failedPayments(placedAt()).count() > 0
        ? Stream.of(
            new Clue(
                "Since it was placed, payment results or inbound webhooks have failed. Its payment may be among them.",
                "See the failed messages",
                "message-failures.xhtml"))
        : Stream.empty();
  }

  private Instant placedAt() {
    return orderPage.getOrder().createdAt();
  }

  private static String amountOf(PaymentView payment) {
    return payment.amountMinor() == null
        ? "A payment"
        : Amounts.format(payment.amountMinor(), payment.currency());
  }
}
