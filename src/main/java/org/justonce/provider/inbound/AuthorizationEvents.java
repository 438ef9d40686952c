package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.justonce.order.AuthorizationService;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AuthorizationFact;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.provider.PaymentEvent;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.checkout.CheckoutSessionStore;

/**
 * What providers' events do to holds. All methods join the transaction of the event's inbox row.
 */
@ApplicationScoped
public class AuthorizationEvents {

  private AuthorizationService authorizations;
  private CheckoutSessionStore pages;
  private PaymentProviders providers;

  /** For the container. */
  AuthorizationEvents() {}

  @Inject
  public AuthorizationEvents(
      AuthorizationService authorizations, CheckoutSessionStore pages, PaymentProviders providers) {
    this.authorizations = authorizations;
    this.pages = pages;
    this.providers = providers;
  }

  /**
   * Whether the hold is for an order that asked for one, at a provider that we can have capture it.
   */
  private boolean isTaken(PaymentFact money) {
    return providers.find(money.provider()).filter(PaymentProvider::holds).isPresent()
        && authorizations.takesHolds(money);
  }

  /** Returns whether it is about a hold of ours, and has taken effect. */
  boolean take(PaymentEvent.OfHold event, Arrival arrival) {
    if (!isTaken(event.fact().money())) {
      return false;
    }
    if (event instanceof PaymentEvent.AuthorizationEnded ended) {
      authorizations.end(ended.fact(), ended.isCancelled(), arrival);
    } else {
      begin(event.fact(), arrival);
    }
    return true;
  }

  private void begin(AuthorizationFact fact, Arrival arrival) {
    PaymentFact money = fact.money();
    List<String> own = pages.idsOf(money.orderId(), money.provider());
    String likely =
        own.contains(money.providerRef())
            ? money.providerRef()
            : own.size() == 1 ? own.get(0) : null;
    authorizations.take(fact, likely, arrival);
    Optional.ofNullable(fact.pageId() == null ? likely : fact.pageId())
        .ifPresent(page -> pages.noteAuthorized(money.orderId(), money.provider(), page));
  }

  /** Before a payment is booked: if it names its page, it may be the capture of a hold there. */
  void noteCapture(PaymentEvent event, String body) {
    if (event instanceof PaymentEvent.Settled settled && body.contains("paymentId")) {
      PaymentFact money = settled.fact();
      PaymentEventReader.page(body)
          .filter(page -> isTaken(money))
          .ifPresent(
              page ->
                  authorizations.noteCapture(
                      money, page, pages.idsOf(money.orderId(), money.provider()).contains(page)));
    }
  }

  /** Whether a refund only stands for what was not captured of a hold. */
  boolean isRelease(PaymentReversalFact refund, String body) {
    return PaymentEventReader.madeAt(body)
        .filter(time -> authorizations.isRelease(refund, time))
        .isPresent();
  }

  /** Whether the money is a hold whose end is not known yet. */
  boolean isLive(PaymentFact money) {
    return authorizations.isLive(money);
  }
}
