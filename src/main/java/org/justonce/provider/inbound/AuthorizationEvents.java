package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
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

  /**
   * Before a payment is booked: it may be the capture of a hold if it names its page or the time of
   * its capture. Others cost no query here.
   *
   * @param hasOurMark whether it is marked as opened by this installation
   */
  void noteCapture(PaymentEvent event, String body, BooleanSupplier hasOurMark) {
    if (event instanceof PaymentEvent.Settled settled
        && (body.contains("paymentId") || body.contains(PaymentEventReader.MADE_AT))
        && isTaken(settled.fact())) {
      PaymentFact money = settled.fact();
      String page = PaymentEventReader.page(body).orElse(null);
      boolean isOwn =
          page == null
              ? hasOurMark.getAsBoolean()
              : pages.idsOf(money.orderId(), money.provider()).contains(page);
      authorizations.noteCapture(money, page, PaymentEventReader.madeAt(body).orElse(null), isOwn);
    }
  }

  /** Whether a refund only stands for what was not captured of a hold. */
  boolean isRelease(PaymentReversalFact refund) {
    return authorizations.isRelease(refund);
  }

  /** Whether the money is a hold whose end is not known yet. */
  boolean isLive(PaymentFact money) {
    return authorizations.isLive(money);
  }
}
