package org.justonce.provider.reconcile;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.order.CaptureService;
import org.justonce.order.value.AuthorizationRequest;
import org.justonce.order.value.AuthorizationStatus;
import org.justonce.platform.StoredInstant;
import org.justonce.provider.Callback;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderLookups;
import org.justonce.provider.ProviderLookups.PageState;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.ProviderOutcome.Cause;
import org.justonce.provider.inbound.PaymentDeliveries;

/**
 * Makes one attempt at the holds of an order: looks them up, then captures or releases them. What
 * the provider says goes through the inbox, so captured money enters by {@code markPaid}.
 *
 * <p>Transaction: none is held during a call.
 */
@ApplicationScoped
class AuthorizationSender {

  private static final Duration LONGEST_CHECK = Duration.ofHours(1);

  /** So long after its lapse, a release is given up: the webhooks of a capture are over too. */
  private static final Duration AFTER_LAPSE = Duration.ofDays(3);

  /** A hold is looked up again after this part of its age. */
  private static final int AGE_PER_CHECK = 10;

  private CaptureService captures;
  private PaymentDeliveries deliveries;

  /** For the container. */
  AuthorizationSender() {}

  @Inject
  AuthorizationSender(CaptureService captures, PaymentDeliveries deliveries) {
    this.captures = captures;
    this.deliveries = deliveries;
  }

  /**
   * All are looked up first: if the order's own hold has ended unnoticed, a second one takes its
   * place instead of being released.
   *
   * @return done unless it is to be retried
   */
  ProviderOutcome<?> attempt(PaymentProvider provider, String orderId) {
    Map<String, ProviderOutcome<ProviderLookups.Page>> found = new HashMap<>();
    captures
        .live(orderId, provider.name())
        .forEach(hold -> found.put(hold.id(), lookUp(provider, hold)));
    ProviderOutcome<?> result = ProviderOutcome.finished();
    for (AuthorizationRequest hold : captures.live(orderId, provider.name())) {
      ProviderOutcome<?> outcome =
          found.containsKey(hold.id()) ? act(provider, hold, found.get(hold.id())) : result;
      result = outcome.done().isPresent() ? result : outcome;
    }
    return result;
  }

  /** Asks without sending anything; returns the first lookup that has failed, if one has. */
  ProviderOutcome<?> lookUp(PaymentProvider provider, String orderId) {
    List<ProviderOutcome<ProviderLookups.Page>> all =
        captures.live(orderId, provider.name()).stream()
            .map(hold -> lookUp(provider, hold))
            .toList();
    return all.stream()
        .filter(one -> one.done().isEmpty())
        .<ProviderOutcome<?>>map(one -> one)
        .findFirst()
        .orElse(ProviderOutcome.finished());
  }

  private ProviderOutcome<ProviderLookups.Page> lookUp(
      PaymentProvider provider, AuthorizationRequest hold) {
    ProviderOutcome<ProviderLookups.Page> found = provider.authorization(hold);
    found
        .done()
        .flatMap(ProviderLookups.Page::event)
        .ifPresent(
            event ->
                deliveries.receiveFound(
                    provider.name(), event, hold.status() == AuthorizationStatus.HELD));
    return found;
  }

  private static boolean is(PageState state, ProviderOutcome<ProviderLookups.Page> found) {
    return found.done().filter(page -> page.state() == state).isPresent();
  }

  /** A lookup that fails keeps nothing from being sent: the key protects a capture. */
  private ProviderOutcome<?> act(
      PaymentProvider provider,
      AuthorizationRequest seen,
      ProviderOutcome<ProviderLookups.Page> found) {
    if (is(PageState.PAID, found) || is(PageState.ENDED, found)) {
      return unknown("reports an end of the hold that cannot be booked");
    }
    if (is(PageState.PROCESSING, found)) {
      return checkAgain(seen, provider.pollInterval());
    }
    if (found instanceof ProviderOutcome.Unknown<?> failed
        && failed.cause() == Cause.RATE_LIMITED) {
      return found;
    }
    boolean isHeld = is(PageState.AUTHORIZED, found);
    AuthorizationRequest hold = captures.beginSending(seen, isHeld);
    return switch (hold.status()) {
      case CAPTURING -> capture(provider, hold, isHeld);
      case RELEASING -> release(provider, hold);
      case HELD ->
          found instanceof ProviderOutcome.Unknown
              ? found
              : checkAgain(hold, interval(provider, hold));
      default -> ProviderOutcome.finished();
    };
  }

  private static Duration interval(PaymentProvider provider, AuthorizationRequest hold) {
    Duration byAge =
        Duration.between(hold.recordedAt(), StoredInstant.now()).dividedBy(AGE_PER_CHECK);
    return provider.showsEvents() || !provider.canBeAsked()
        ? LONGEST_CHECK
        : Collections.max(
            List.of(provider.pollInterval(), Collections.min(List.of(byAge, LONGEST_CHECK))));
  }

  private ProviderOutcome<?> checkAgain(AuthorizationRequest hold, Duration after) {
    captures.checkAgain(hold, after);
    return ProviderOutcome.finished();
  }

  private ProviderOutcome<?> capture(
      PaymentProvider provider, AuthorizationRequest hold, boolean isHeld) {
    if (!isHeld && provider.mayHaveForgotten(hold.sentAt())) {
      return unknown("has not said whether it has captured, and may have forgotten the key");
    }
    ProviderOutcome<Optional<Callback.Genuine>> sent = provider.capture(hold);
    if (sent instanceof ProviderOutcome.Done<Optional<Callback.Genuine>> done) {
      done.result().ifPresent(money -> deliveries.receiveFound(provider.name(), money, false));
      return checkAgain(hold, provider.pollInterval());
    }
    boolean isStored =
        sent instanceof ProviderOutcome.Unknown<?> failed && failed.cause() == Cause.STORED_FAILURE;
    if (sent instanceof ProviderOutcome.Unknown<?> failed && failed.cause() == Cause.RATE_LIMITED) {
      return sent;
    }
    ProviderOutcome<ProviderLookups.Page> after = lookUp(provider, hold);
    if (is(PageState.PAID, after)
        || is(PageState.ENDED, after)
        || is(PageState.PROCESSING, after)) {
      return checkAgain(hold, provider.pollInterval());
    }
    if (sent instanceof ProviderOutcome.NotDone<?> rejected) {
      if (after instanceof ProviderOutcome.Unknown) {
        return after;
      }
      captures.fail(hold, rejected.reason());
      return ProviderOutcome.finished();
    }
    if (isStored && is(PageState.AUTHORIZED, after)) {
      captures.changeKey(hold);
    }
    return sent;
  }

  /** Where the provider can be asked, only a lookup tells a release from a capture just before. */
  private ProviderOutcome<?> release(PaymentProvider provider, AuthorizationRequest hold) {
    ProviderOutcome<Boolean> sent = provider.release(hold);
    ProviderOutcome<ProviderLookups.Page> after = lookUp(provider, hold);
    boolean isReleased = after instanceof ProviderOutcome.NotDone && sent.done().isPresent();
    if (isReleased
        || (after.done().isEmpty()
            && hold.lapsesAt().plus(AFTER_LAPSE).isBefore(StoredInstant.now()))) {
      deliveries.receiveFound(provider.name(), Callback.Genuine.ended(hold, true), false);
    } else if (!is(PageState.PAID, after) && !is(PageState.ENDED, after)) {
      return sent.done().isEmpty()
          ? sent
          : after.done().isEmpty() ? after : unknown("has not released the hold");
    }
    return checkAgain(hold, provider.pollInterval());
  }

  private static ProviderOutcome<?> unknown(String detail) {
    return new ProviderOutcome.Unknown<>(Cause.OF_ITEM, detail);
  }
}
