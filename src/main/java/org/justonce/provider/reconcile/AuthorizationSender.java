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
 * releases them. Results are deduplicated and booked in the same way as webhooks.
 *
 * <p>Transaction: none is held during a call.
 */
@ApplicationScoped
class AuthorizationSender {

  private static final Duration MAX_CHECK_INTERVAL = Duration.ofHours(1);

  /** A release is abandoned this long after the hold expired. Webhook retries end by then too. */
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
    List<ProviderOutcome<ProviderLookups.Page>> lookups =
        captures.live(orderId, provider.name()).stream()
            .map(hold -> lookUp(provider, hold))
            .toList();
    return lookups.stream()
        .filter(lookup -> lookup.done().isEmpty())
        .<ProviderOutcome<?>>map(lookup -> lookup)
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
    boolean pollsEventsOrLacksLookups = provider.showsEvents() || !provider.canBeAsked();
    return pollsEventsOrLacksLookups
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
      done.result().ifPresent(event -> deliveries.receiveLookup(provider.name(), event, false));
      return checkAgain(hold, provider.pollInterval());
    }
    if (hasCause(Cause.RATE_LIMITED, response)) {
      return response;
    }
    ProviderOutcome<ProviderLookups.Page> recheck = lookUp(provider, hold);
    if (hasState(PageState.PAID, recheck)
        || hasState(PageState.ENDED, recheck)
        || hasState(PageState.PROCESSING, recheck)) {
      return checkAgain(hold, provider.pollInterval());
    }
    if (response instanceof ProviderOutcome.NotDone<?> rejected) {
      if (recheck instanceof ProviderOutcome.Unknown) {
        return recheck;
      }
      captures.fail(hold, rejected.reason());
      return ProviderOutcome.finished();
    }
    if (hasCause(Cause.STORED_FAILURE, response) && hasState(PageState.AUTHORIZED, recheck)) {
      captures.changeKey(hold);
    }
    return response;
  }

  /** Releases a hold, then looks it up if possible, since it may have been captured just before. */
  private ProviderOutcome<?> release(PaymentProvider provider, AuthorizationRequest hold) {
    ProviderOutcome<Boolean> response = provider.release(hold);
    ProviderOutcome<ProviderLookups.Page> recheck = lookUp(provider, hold);
    boolean isReleased = recheck instanceof ProviderOutcome.NotDone && response.done().isPresent();
    if (isReleased
        || (recheck.done().isEmpty()
            && hold.lapsesAt().plus(RELEASE_TIMEOUT).isBefore(StoredInstant.now()))) {
      deliveries.receiveLookup(provider.name(), Callback.Verified.ofEndedHold(hold, true), false);
    } else if (!hasState(PageState.PAID, recheck) && !hasState(PageState.ENDED, recheck)) {
      return response.done().isEmpty()
          ? response
          : recheck.done().isEmpty() ? recheck : unknown("has not released the hold");
    }
    return checkAgain(hold, provider.pollInterval());
  }

  private static ProviderOutcome<?> unknown(String detail) {
    return new ProviderOutcome.Unknown<>(Cause.ITEM_FAILURE, detail);
  }
}
