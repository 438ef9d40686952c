package org.justonce.provider.reconcile;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.container.NodeSingleton;
import org.justonce.order.CaptureService;
import org.justonce.order.ReleaseService;
import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.payment.hold.AuthorizationStatus;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderLookups;
import org.justonce.provider.ProviderLookups.PaymentState;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.ProviderOutcome.Cause;
import org.justonce.provider.WebhookResult;
import org.justonce.provider.inbound.ProviderEventReceiver;
import org.justonce.recovery.Recoveries;
import org.justonce.recovery.Recovery;
import org.justonce.sql.StoredInstant;

/**
 * Makes one attempt to process an order's authorization holds: looks them up, then captures or
 * releases them. Results are deduplicated and booked in the same way as webhooks.
 *
 * <p>Transaction: none is held during a call.
 */
@NodeSingleton
record HoldProcessor(
    CaptureService captures,
    ReleaseService releases,
    ProviderEventReceiver eventReceiver,
    Recoveries recoveries) {

  private static final Duration MAX_LOOKUP_INTERVAL = Duration.ofHours(1);

  /** A capture that is pending for longer counts as failing, so that operators see it as stuck. */
  private static final Duration MAX_PENDING_TIME = Duration.ofHours(1);

  /** A release is abandoned this long after the hold expired. Webhook retries end by then too. */
  private static final Duration RELEASE_TIMEOUT = Duration.ofDays(3);

  /** A hold's lookup interval is its age divided by this, between the poll interval and 1 hour. */
  private static final int AGE_DIVISOR = 10;

  @Inject
  HoldProcessor {}

  /**
   * Looks up all holds before acting on any. If the order's current hold has ended unnoticed, a
   * second hold then replaces it instead of being released.
   *
   * @return done, unless the attempt must be retried
   */
  ProviderOutcome<?> attempt(PaymentProvider provider, String orderId) {
    Map<String, ProviderOutcome<ProviderLookups.PaymentLookup>> lookups = new HashMap<>();
    captures
        .activeHolds(orderId, provider.name())
        .forEach(hold -> lookups.put(hold.id(), lookUpAndBook(provider, hold)));
    ProviderOutcome<?> result = ProviderOutcome.success();
    for (AuthorizationSnapshot hold : captures.activeHolds(orderId, provider.name())) {
      ProviderOutcome<?> outcome =
          lookups.containsKey(hold.id())
              ? captureOrRelease(provider, hold, lookups.get(hold.id()))
              : result;
      result = outcome.resultIfDone().isPresent() ? result : outcome;
    }
    for (AuthorizationSnapshot hold : releases.prepareLookups(orderId, provider.name())) {
      ProviderOutcome<?> outcome = confirmRelease(provider, hold);
      result = outcome.resultIfDone().isPresent() ? result : outcome;
    }
    return result;
  }

  /**
   * Books the refunds that only looked like a release. The money check lists what stays
   * unconfirmed.
   */
  private ProviderOutcome<?> confirmRelease(PaymentProvider provider, AuthorizationSnapshot hold) {
    ProviderOutcome<Optional<ProviderLookups.ReleaseLookup>> lookup = provider.lookUpRelease(hold);
    if (lookup instanceof ProviderOutcome.Unknown) {
      return lookup;
    }
    ProviderLookups.ReleaseLookup answer =
        lookup.resultIfDone().flatMap(found -> found).orElse(null);
    if (answer != null) {
      releases.confirm(hold, answer.releaseRef());
      for (WebhookResult.Verified refund : answer.realRefunds()) {
        eventReceiver.receivePolledEvent(provider, refund, false);
      }
    }
    return releases.tryEndLookup(hold, answer != null)
        ? ProviderOutcome.success()
        : unknownOutcome("no longer tells the hold's release from its refunds");
  }

  /** Looks up an order's holds and books their state; returns the first failure, or success. */
  ProviderOutcome<?> lookUp(PaymentProvider provider, String orderId) {
    List<ProviderOutcome<ProviderLookups.PaymentLookup>> lookups =
        captures.activeHolds(orderId, provider.name()).stream()
            .map(hold -> lookUpAndBook(provider, hold))
            .toList();
    return lookups.stream()
        .filter(lookup -> lookup.resultIfDone().isEmpty())
        .<ProviderOutcome<?>>map(lookup -> lookup)
        .findFirst()
        .orElse(ProviderOutcome.success());
  }

  private ProviderOutcome<ProviderLookups.PaymentLookup> lookUpAndBook(
      PaymentProvider provider, AuthorizationSnapshot hold) {
    ProviderOutcome<ProviderLookups.PaymentLookup> remoteLookup = provider.authorization(hold);
    remoteLookup
        .resultIfDone()
        .flatMap(ProviderLookups.PaymentLookup::event)
        .ifPresent(
            event ->
                eventReceiver.receivePolledEvent(
                    provider, event, hold.status() == AuthorizationStatus.HELD));
    return remoteLookup;
  }

  private static boolean hasCause(Cause cause, ProviderOutcome<?> outcome) {
    return outcome instanceof ProviderOutcome.Unknown<?> unknown && unknown.cause() == cause;
  }

  private static boolean hasState(
      PaymentState state, ProviderOutcome<ProviderLookups.PaymentLookup> lookup) {
    return lookup.resultIfDone().filter(found -> found.state() == state).isPresent();
  }

  /** A failed lookup does not prevent a capture, which its idempotency key makes safe. */
  private ProviderOutcome<?> captureOrRelease(
      PaymentProvider provider,
      AuthorizationSnapshot snapshot,
      ProviderOutcome<ProviderLookups.PaymentLookup> lookup) {
    if (hasState(PaymentState.PAID, lookup) || hasState(PaymentState.ENDED, lookup)) {
      return unknownOutcome("reports an end of the hold that cannot be booked");
    }
    if (hasState(PaymentState.PROCESSING, lookup)) {
      return awaitPendingCapture(provider, snapshot);
    }
    if (hasCause(Cause.RATE_LIMITED, lookup)) {
      return lookup;
    }
    boolean isHeld = hasState(PaymentState.AUTHORIZED, lookup);
    if (!isHeld && awaitsCheckOfRecovery(provider, snapshot)) {
      return unknownOutcome(
          "may have a capture that a restore has lost, and may have forgotten the key. It is sent once the recovery is checked");
    }
    AuthorizationSnapshot hold = captures.prepareProviderCall(snapshot, isHeld);
    return switch (hold.status()) {
      case CAPTURING ->
          isHeld || isKeyStillKnown(provider, snapshot)
              ? capture(provider, hold)
              : unknownOutcome(
                  "has not said whether it has captured, and may have forgotten the key");
      case RELEASING -> release(provider, hold);
      case HELD ->
          lookup instanceof ProviderOutcome.Unknown
              ? lookup
              : scheduleLookup(hold, lookupInterval(provider, hold));
      default -> ProviderOutcome.success();
    };
  }

  /** Without a lookup, only an operator can tell that no lost capture is still pending. */
  private boolean awaitsCheckOfRecovery(PaymentProvider provider, AuthorizationSnapshot hold) {
    return hold.status() == AuthorizationStatus.CAPTURING
        && hold.sentAt() == null
        && provider.lossesBeyondKeyLifetime(hold.recordedAt(), recoveries).stream()
            .anyMatch(Recovery::isUnchecked);
  }

  /** Whether the capture is unsent, or its idempotency key still protects a repetition. */
  private boolean isKeyStillKnown(PaymentProvider provider, AuthorizationSnapshot hold) {
    return hold.sentAt() == null
        || (!provider.mayHaveForgotten(hold.sentAt())
            && provider.lossesBeyondKeyLifetime(hold.sentAt(), recoveries).isEmpty());
  }

  private static Duration lookupInterval(PaymentProvider provider, AuthorizationSnapshot hold) {
    Duration byAge =
        Duration.between(hold.recordedAt(), StoredInstant.now()).dividedBy(AGE_DIVISOR);
    boolean pollsEventsOrLacksLookups = provider.showsEvents() || !provider.canBeAsked();
    return pollsEventsOrLacksLookups
        ? MAX_LOOKUP_INTERVAL
        : Collections.max(
            List.of(provider.pollInterval(), Collections.min(List.of(byAge, MAX_LOOKUP_INTERVAL))));
  }

  private ProviderOutcome<?> scheduleLookup(AuthorizationSnapshot hold, Duration delay) {
    captures.scheduleLookup(hold, delay);
    return ProviderOutcome.success();
  }

  /** A capture that was made in the provider's dashboard is timed from the start of its hold. */
  private ProviderOutcome<?> awaitPendingCapture(
      PaymentProvider provider, AuthorizationSnapshot hold) {
    Instant since = hold.sentAt() == null ? hold.recordedAt() : hold.sentAt();
    return since.plus(MAX_PENDING_TIME).isBefore(StoredInstant.now())
        ? unknownOutcome("still reports the capture as pending")
        : scheduleLookup(hold, provider.pollInterval());
  }

  private ProviderOutcome<?> capture(PaymentProvider provider, AuthorizationSnapshot hold) {
    return switch (provider.capture(hold)) {
      case ProviderOutcome.Done(Optional<WebhookResult.Verified> event) -> {
        event.ifPresent(capture -> eventReceiver.receivePolledEvent(provider, capture, false));
        yield event.isEmpty()
            ? awaitPendingCapture(provider, hold)
            : scheduleLookup(hold, provider.pollInterval());
      }
      case ProviderOutcome.NotDone<?> rejected ->
          failUnlessCaptured(provider, hold, rejected.reason());
      case ProviderOutcome.Unknown<?> unknown when unknown.cause() == Cause.RATE_LIMITED -> unknown;
      case ProviderOutcome.Unknown<?> unknown -> checkUnknownCapture(provider, hold, unknown);
    };
  }

  private ProviderOutcome<?> failUnlessCaptured(
      PaymentProvider provider, AuthorizationSnapshot hold, String reason) {
    ProviderOutcome<ProviderLookups.PaymentLookup> recheck = lookUpAndBook(provider, hold);
    if (isPastCapture(recheck)) {
      return scheduleLookup(hold, provider.pollInterval());
    }
    if (recheck instanceof ProviderOutcome.Unknown) {
      return recheck;
    }
    captures.failCapture(hold, reason);
    return ProviderOutcome.success();
  }

  private ProviderOutcome<?> checkUnknownCapture(
      PaymentProvider provider, AuthorizationSnapshot hold, ProviderOutcome.Unknown<?> response) {
    ProviderOutcome<ProviderLookups.PaymentLookup> recheck = lookUpAndBook(provider, hold);
    if (isPastCapture(recheck)) {
      return scheduleLookup(hold, provider.pollInterval());
    }
    if (response.cause() == Cause.REPLAYED_FAILURE && hasState(PaymentState.AUTHORIZED, recheck)) {
      captures.rotateIdempotencyKey(hold);
    }
    return response;
  }

  /** Whether the hold is captured, is being captured, or has ended. */
  private static boolean isPastCapture(ProviderOutcome<ProviderLookups.PaymentLookup> lookup) {
    return hasState(PaymentState.PAID, lookup)
        || hasState(PaymentState.ENDED, lookup)
        || hasState(PaymentState.PROCESSING, lookup);
  }

  /** Releases a hold, then looks it up if possible, since it may have been captured just before. */
  private ProviderOutcome<?> release(PaymentProvider provider, AuthorizationSnapshot hold) {
    ProviderOutcome<Boolean> response = provider.release(hold);
    ProviderOutcome<ProviderLookups.PaymentLookup> recheck = lookUpAndBook(provider, hold);
    boolean isReleased =
        recheck instanceof ProviderOutcome.NotDone && response.resultIfDone().isPresent();
    if (isReleased
        || (recheck.resultIfDone().isEmpty()
            && hold.expiresAt().plus(RELEASE_TIMEOUT).isBefore(StoredInstant.now()))) {
      eventReceiver.receivePolledEvent(
          provider, WebhookResult.Verified.ofEndedHold(hold, true), false);
    } else if (!hasState(PaymentState.PAID, recheck) && !hasState(PaymentState.ENDED, recheck)) {
      return response.resultIfDone().isEmpty()
          ? response
          : recheck.resultIfDone().isEmpty()
              ? recheck
              : unknownOutcome("has not released the hold");
    }
    return scheduleLookup(hold, provider.pollInterval());
  }

  private static ProviderOutcome<?> unknownOutcome(String detail) {
    return new ProviderOutcome.Unknown<>(Cause.ITEM_FAILURE, detail);
  }
}
