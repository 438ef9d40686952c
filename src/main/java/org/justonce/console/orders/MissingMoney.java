package org.justonce.console.orders;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.admin.ConsumedQueues;
import org.justonce.admin.NamedOrder;
import org.justonce.console.messages.DeadLettersPage;
import org.justonce.console.page.Address;
import org.justonce.console.page.Amounts;
import org.justonce.inquiry.Backlogs;
import org.justonce.inquiry.Paging;
import org.justonce.inquiry.PaymentList;
import org.justonce.inquiry.Sort;
import org.justonce.inquiry.Span;
import org.justonce.messaging.DeadLetters;
import org.justonce.messaging.OutboxRelay;
import org.justonce.order.Payment;
import org.justonce.order.PaymentView;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** The part of an order's page that says where its payment is, if the order has not got it. */
@Named("missingMoney")
@RequestScoped
public class MissingMoney {

  private static final int MOST = 3;

  @EJB private OutboxRelay relay;
  @Inject private OrderPage order;
  @Inject private PaymentList payments;
  @Inject private Backlogs backlogs;
  @Inject private DeadLetters letters;

  private List<Clue> clues;

  /** Something that was found, and the link to where it is put right. */
  public record Clue(String sentence, String link, String address) {}

  /** The surest first; none before the order is read. */
  public List<Clue> getClues() {
    if (clues == null && order.getOrder() != null) {
      boolean isOps = CurrentCaller.get().isAtLeast(Roles.OPS);
      Stream<Clue> elsewhere =
          order.isPaid()
              ? Stream.empty()
              : Stream.of(
                      byNumber(),
                      isOps ? Stream.concat(dead(), notUnderstood()) : Stream.<Clue>empty(),
                      sameAmount())
                  .flatMap(found -> found);
      clues = Stream.concat(unapplied(), elsewhere).toList();
      if (isOps && clues.isEmpty() && order.isWaiting()) {
        clues = Stream.concat(refused(), failing()).toList();
      }
    }
    return clues == null ? List.of() : clues;
  }

  private Stream<Clue> unapplied() {
    return order.getPayments().stream()
        .filter(payment -> payment.status() == Payment.Status.UNAPPLIED)
        .map(
            payment ->
                new Clue(
                    "%s arrived for this order, but was not applied: %s."
                        .formatted(
                            payment.amountMinor() == null
                                ? "A payment"
                                : Amounts.written(payment.amountMinor(), payment.currency()),
                            why(payment)),
                    "Open the payment",
                    Address.of("payment", "id", payment.id())));
  }

  private String why(PaymentView payment) {
    String reason = payment.reason();
    if (reason.equals("amount-mismatch")
        && order.isWaiting()
        && payment.currency().equals(order.currencyOfOrder())) {
      long more = payment.amountMinor() - order.getOrder().dueMinor();
      return more == 0
          ? "another amount was due then"
          : "it is %s %s than is due"
              .formatted(
                  Amounts.written(Math.abs(more), order.currencyOfOrder()),
                  more > 0 ? "more" : "less");
    }
    return Timeline.why(reason);
  }

  /** Unapplied payments that name the shop's number in place of the order's id. */
  private Stream<Clue> byNumber() {
    String number = order.getOrder().reference();
    if (number == null) {
      return Stream.empty();
    }
    PaymentList.Filter naming =
        new PaymentList.Filter(
            Payment.Status.UNAPPLIED, null, null, number, null, new Span(placed(), null), false);
    return payments.page(naming, new Paging(Sort.NEWEST, null, MOST)).stream()
        .filter(payment -> number.equals(payment.order()))
        .map(
            payment ->
                check(
                    "%s arrived with this order's reference instead of its id, and is unapplied."
                        .formatted(Amounts.written(payment.amountMinor(), payment.currency())),
                    payment));
  }

  private Clue check(String sentence, PaymentList.Row payment) {
    return new Clue(
        sentence,
        "Check this payment",
        Address.of("payment", "id", payment.id()) + "&" + Address.pair("for", order.getId()));
  }

  private Stream<Clue> dead() {
    Clue away =
        new Clue(
            "The broker is unavailable. A payment result may be waiting there, and is processed when it is back.",
            "See what needs attention",
            "index.xhtml");
    if (!relay.reachesBroker().orElse(true)) {
      return Stream.of(away);
    }
    try {
      return letters
          .list(ConsumedQueues.named(null), null, null, DeadLettersPage.MOST_SEARCHED)
          .stream()
          .filter(
              letter -> NamedOrder.in(letter.message().text()).equals(Optional.of(order.getId())))
          .limit(MOST)
          .map(
              letter ->
                  new Clue(
                      "A payment result for this order failed and is a dead letter.",
                      "Open the dead letter",
                      DeadLettersPage.addressOf(letter)));
    } catch (ProblemException e) {
      return Stream.of(away);
    }
  }

  private Stream<Clue> notUnderstood() {
    return backlogs.providerEventsNaming(order.getId(), placed(), MOST).stream()
        .map(
            id ->
                new Clue(
                    "A provider event about this order was ignored.",
                    "Read the event",
                    Address.of("provider-event", "id", id)));
  }

  /** Money for an order that there is not; what names another order is probably that one's. */
  private Stream<Clue> sameAmount() {
    long due = order.getOrder().dueMinor();
    return payments.unapplied(due, order.currencyOfOrder(), new Span(placed(), null), MOST).stream()
        .filter(payment -> !order.getId().equals(payment.order()))
        .filter(payment -> !Objects.equals(payment.order(), order.getOrder().reference()))
        .map(
            payment ->
                check(
                    "%s, which is what is due, arrived with the reference %s and is unapplied. It names the unknown order “%s”."
                        .formatted(
                            Amounts.written(due, payment.currency()),
                            payment.providerRef(),
                            payment.order()),
                    payment));
  }

  private Stream<Clue> refused() {
    return backlogs.refusedCallbacks(placed()).count() > 0
        ? Stream.of(
            new Clue(
                "Since it was placed, inbound webhooks were rejected for their signature. Its payment may be among them.",
                "See the rejected inbound webhooks",
                "provider-events.xhtml"))
        : Stream.empty();
  }

  /** Also those that are still retried, and dead letters that {@link #dead} does not reach. */
  private Stream<Clue> failing() {
    return backlogs.failedPayments(placed()).count() > 0
        ? Stream.of(
            new Clue(
                "Since it was placed, payment results or inbound webhooks have failed. Its payment may be among them.",
                "See the failed messages",
                "message-failures.xhtml"))
        : Stream.empty();
  }

  private Instant placed() {
    return order.getOrder().createdAt();
  }
}
