package org.justonce.provider;

import java.util.Set;
import org.justonce.platform.KeyAction;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.ProblemType;

/** The provider has said no, and does nothing for this key, however often it is asked. */
public final class RefusedByProviderException extends ProblemException {

  private static final long serialVersionUID = 1L;

  /**
   * A request before may have been done. These say nothing about it: the way there, or our API key,
   * is wrong at this moment.
   */
  private static final Set<Integer> UNDECIDED = Set.of(401, 403, 404, 407, 408, 409, 425, 429);

  private final String reason;

  /** The problem that clients know, but a retry would not help. */
  private record ForGood(Description description) implements ProblemType {
    @Override
    public boolean retryable() {
      return false;
    }

    @Override
    public KeyAction keyAction() {
      return KeyAction.FIX;
    }
  }

  /**
   * @param status of the provider's answer, 4xx
   */
  public RefusedByProviderException(int status) {
    this(
        "http-" + status,
        "The payment provider refused to open a payment, with HTTP status " + status + ".");
  }

  /**
   * @param reason a code, 1 to 64 characters
   * @param detail for people
   */
  public RefusedByProviderException(String reason, String detail) {
    super(Problem.of(new ForGood(ProviderProblem.FAILED.description()), detail));
    this.reason = reason;
  }

  /** Whether an answer with this HTTP status is a refusal. */
  public static boolean isMeantBy(int status) {
    return status >= 400 && status < 500 && !UNDECIDED.contains(status);
  }

  /** A code, such as {@code http-422}. */
  public String reason() {
    return reason;
  }
}
