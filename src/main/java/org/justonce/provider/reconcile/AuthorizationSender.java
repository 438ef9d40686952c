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
 * Makes one attempt to process an order's authorization holds: looks them up, then captures or
 * releases them. Results go through the inbox, so a capture is booked by {@code markPaid}.
 *
 * <p>Transaction: none is held during a call.
 */
@ApplicationScoped
class AuthorizationSender {

  private static final Duration MAX_CHECK_INTERVAL = Duration.ofHours(1);

  /** A release is abandoned this long after the hold lapsed, when no webhook is retried either. */
  private static final Duration RELEASE_TIMEOUT = Duration.ofDays(3);

  /** A hold is looked up again after its age divided by this number. */
  private static final int AGE_DIVISOR = 10;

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
   * Looks up all holds before acting on any. If the order's current hold has ended unnoticed, a
   * second hold then replaces it instead of being released.
   *
   * @return done, unless the attempt must be retried
   */
  ProviderOutcome<?> attempt(PaymentProvider provider, String orderId) {
    Map<String, ProviderOutcome<ProviderLookups.Page>> lookup = new HashMap<>();
    captures
        .live(orderId, provider.name())
        .forEach(hold -> lookup.put(hold.id(), lookUp(provider, hold)));
    ProviderOutcome<?> result = ProviderOutcome.finished();
    for (AuthorizationRequest hold : captures.live(orderId, provider.name())) {
      ProviderOutcome<?> outcome =
          lookup.containsKey(hold.id())
              ? captureOrRelease(provider, hold, lookup.get(hold.id()))
              : result;
      result = outcome.done().isPresent() ? result : outcome;
    }
    return result;
  }

  /** Looks up an order's holds without capturing or releasing; returns the first failure. */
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
    ProviderOutcome<ProviderLookups.Page> lookup = provider.authorization(hold);
    lookup
        .done()
        .flatMap(ProviderLookups.Page::event)
        .ifPresent(
            event ->
                deliveries.receiveLookup(
                    provider.name(), event, hold.status() == AuthorizationStatus.HELD));
    return lookup;
  }

  private static boolean hasCause(Cause cause, ProviderOutcome<?> outcome) {
    return outcome instanceof ProviderOutcome.Unknown<?> unknown && unknown.cause() == cause;
  }

  private static boolean hasState(PageState state, ProviderOutcome<ProviderLookups.Page> lookup) {
    return lookup.done().filter(page -> page.state() == state).isPresent();
  }

  /** A failed lookup does not prevent a capture, which its idempotency key makes safe. */
  private ProviderOutcome<?> captureOrRelease(
      PaymentProvider provider,
      AuthorizationRequest snapshot,
      ProviderOutcome<ProviderLookups.Page> lookup) {
    if (hasState(PageState.PAID, lookup) || hasState(PageState.ENDED, lookup)) {
      return unknown("reports an end of the hold that cannot be booked");
    }
    if (hasState(PageState.PROCESSING, lookup)) {
      return checkAgain(snapshot, provider.pollInterval());
    }
    if (hasCause(Cause.RATE_LIMITED, lookup)) {
      return lookup;
    }
    boolean isHeld = hasState(PageState.AUTHORIZED, lookup);
    AuthorizationRequest hold = captures.beginSending(snapshot, isHeld);
    return switch (hold.status()) {
      case CAPTURING -> capture(provider, hold, isHeld);
      case RELEASING -> release(provider, hold);
      case HELD ->
          lookup instanceof ProviderOutcome.Unknown
              ? lookup
              : checkAgain(hold, interval(provider, hold));
      default -> ProviderOutcome.finished();
    };
  }

  private static Duration interval(PaymentProvider provider, AuthorizationRequest hold) {
    Duration byAge =
        Duration.between(hold.recordedAt(), StoredInstant.now()).dividedBy(AGE_DIVISOR);
    return provider.showsEvents() || !provider.canBeAsked()
        ? MAX_CHECK_INTERVAL
        : Collections.max(
            List.of(provider.pollInterval(), Collections.min(List.of(byAge, MAX_CHECK_INTERVAL))));
  }

  private ProviderOutcome<?> checkAgain(AuthorizationRequest hold, Duration delay) {
    captures.checkAgain(hold, delay);
    return ProviderOutcome.finished();
  }

  private ProviderOutcome<?> capture(
      PaymentProvider provider, AuthorizationRequest hold, boolean isHeld) {
    if (!isHeld && provider.mayHaveForgotten(hold.sentAt())) {
      return unknown("has not said whether it has captured, and may have forgotten the key");
    }
    ProviderOutcome<Optional<Callback.Verified>> response = provider.capture(hold);
    if (response instanceof ProviderOutcome.Done<Optional<Callback.Verified>> done) {
      done.result().ifPresent(money -> deliveries.receiveLookup(provider.name(), money, false));
      return checkAgain(hold, provider.pollInterval());
    }
    if (hasCause(Cause.RATE_LIMITED, response)) {
      return response;
    }
    ProviderOutcome<ProviderLookups.Page> after = lookUp(provider, hold);
    if (hasState(PageState.PAID, after)
        || hasState(PageState.ENDED, after)
        || hasState(PageState.PROCESSING, after)) {
      return checkAgain(hold, provider.pollInterval());
    }
    if (response instanceof ProviderOutcome.NotDone<?> rejected) {
      if (after instanceof ProviderOutcome.Unknown) {
        return after;
      }
      captures.fail(hold, rejected.reason());
      return ProviderOutcome.finished();
    }
    if (hasCause(Cause.STORED_FAILURE, response) && hasState(PageState.AUTHORIZED, after)) {
      captures.changeKey(hold);
    }
    return response;
  }

  /** Releases a hold, then looks it up if possible, since it may have been captured just before. */
  private ProviderOutcome<?> release(PaymentProvider provider, AuthorizationRequest hold) {
    ProviderOutcome<Boolean> response = provider.release(hold);
    ProviderOutcome<ProviderLookups.Page> after = lookUp(provider, hold);
    boolean isReleased = after instanceof ProviderOutcome.NotDone && response.done().isPresent();
    if (isReleased
        || (after.done().isEmpty()
            && hold.lapsesAt().plus(RELEASE_TIMEOUT).isBefore(StoredInstant.now()))) {
      deliveries.receiveLookup(provider.name(), Callback.Verified.ofEndedHold(hold, true), false);
    } else if (!hasState(PageState.PAID, after) && !hasState(PageState.ENDED, after)) {
      return response.done().isEmpty()
          ? response
          : after.done().isEmpty() ? after : unknown("has not released the hold");
    }
    return checkAgain(hold, provider.pollInterval());
  }

  private static ProviderOutcome<?> unknown(String detail) {
    return new ProviderOutcome.Unknown<>(Cause.ITEM_FAILURE, detail);
  }
}
