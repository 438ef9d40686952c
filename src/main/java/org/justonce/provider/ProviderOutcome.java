package org.justonce.provider;

import java.util.Optional;
import org.justonce.platform.ProblemException;

/** How a call to a payment provider ended. {@link PaymentProvider} decides it for all protocols. */
public sealed interface ProviderOutcome<T> {

  /** The provider has done it. */
  record Done<T>(T result) implements ProviderOutcome<T> {}

  /**
   * The provider has not done it, and will not.
   *
   * @param reason a code, up to 64 characters
   * @param detail for people
   */
  record NotDone<T>(String reason, String detail) implements ProviderOutcome<T> {}

  /**
   * It may have been done, or be done later. Only the provider's word ends this doubt.
   *
   * @param detail for operators
   */
  record Unknown<T>(Cause cause, String detail) implements ProviderOutcome<T> {

    /** What the caller of our API is told: 502 or 504, to be retried. */
    public ProblemException thrown() {
      return cause == Cause.TIMEOUT
          ? new ProblemException(
              ProviderProblem.TIMEOUT, "The payment provider did not answer in time.")
          : new ProblemException(
              ProviderProblem.FAILED,
              "The payment provider could not be reached, refused the API key or sent an unusable answer. The server's log says which.");
    }
  }

  /** Why nobody knows. */
  enum Cause {
    TIMEOUT,
    /** This request was turned away, which says nothing about earlier ones. */
    RATE_LIMITED,
    /** The provider will give this failure to each retry with the same key. */
    STORED_FAILURE,
    /** It is about one page or payment, such as 404, and says nothing about the provider. */
    OF_ITEM,
    FAILURE
  }

  /** Of work without a result. */
  static ProviderOutcome<Boolean> finished() {
    return new Done<>(true);
  }

  /** A sentence for operators, unless it was done. */
  default Optional<String> failure(String provider) {
    if (this instanceof Unknown<T> unknown) {
      return Optional.of("The provider " + provider + " " + unknown.detail());
    }
    return this instanceof NotDone<T> rejected ? Optional.of(rejected.detail()) : Optional.empty();
  }

  /** The result, if it was done. */
  default Optional<T> done() {
    return this instanceof Done<T> done ? Optional.of(done.result()) : Optional.empty();
  }
}
