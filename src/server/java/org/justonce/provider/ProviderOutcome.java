package org.justonce.provider;

import java.util.Optional;
import org.justonce.outbound.OutboundSwitch;
import org.justonce.platform.ProblemException;

/** How a call to a payment provider ended. {@link PaymentProvider} decides it for all protocols. */
public sealed interface ProviderOutcome<T> {

  /** The provider carried out the request. */
  record Done<T>(T result) implements ProviderOutcome<T> {}

  /**
   * The provider did not carry out the request, and never will.
   *
   * @param reason a code, up to 64 characters
   * @param detail a human-readable explanation
   */
  record NotDone<T>(String reason, String detail) implements ProviderOutcome<T> {}

  /**
   * The request may have been carried out, or may still be. Only the provider can confirm which.
   *
   * @param detail an explanation for operators
   */
  record Unknown<T>(Cause cause, String detail) implements ProviderOutcome<T> {

    /** The retryable problem for the API's caller: 502 or 504. */
    public ProblemException toProblem() {
      if (cause == Cause.STOPPED) {
        return OutboundSwitch.rejection(ProviderProblem.FAILED);
      }
      return cause == Cause.TIMEOUT
          ? new ProblemException(
              ProviderProblem.TIMEOUT, "The payment provider did not answer in time.")
          : new ProblemException(
              ProviderProblem.FAILED,
              "The payment provider could not be reached, refused the API key or sent an unusable answer. The server's log says which.");
    }
  }

  /** Why the outcome is unknown. */
  enum Cause {
    TIMEOUT,
    /** This request was not sent. An earlier request with the same key may have succeeded. */
    STOPPED,
    /** This request was throttled. An earlier request with the same key may have succeeded. */
    RATE_LIMITED,
    /** The provider will give this failure to each retry with the same key. */
    REPLAYED_FAILURE,
    /** The failure, such as a 404, concerns one payment or refund and not the whole provider. */
    ITEM_FAILURE,
    FAILURE
  }

  /** The successful outcome of work that has no result. */
  static ProviderOutcome<Boolean> success() {
    return new Done<>(true);
  }

  /** Describes the failure for operators; empty if the call succeeded. */
  default Optional<String> failureMessage(String provider) {
    return switch (this) {
      case Done<T> _ -> Optional.empty();
      case NotDone<T> rejected -> Optional.of(rejected.detail());
      case Unknown<T> unknown -> Optional.of("The provider " + provider + " " + unknown.detail());
    };
  }

  default Optional<T> resultIfDone() {
    return this instanceof Done<T> done ? Optional.of(done.result()) : Optional.empty();
  }
}
