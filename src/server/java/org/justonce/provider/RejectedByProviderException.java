package org.justonce.provider;

import java.util.Set;
import org.justonce.platform.KeyAction;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.ProblemType;

/** The provider definitively rejected a request. No retry with the same key will take effect. */
public final class RejectedByProviderException extends ProblemException {

  private static final long serialVersionUID = 1L;

  /**
   * These statuses point to a temporary problem with the network path or the API key. An earlier
   * request with the same idempotency key may still have succeeded.
   */
  private static final Set<Integer> INCONCLUSIVE_STATUSES =
      Set.of(401, 403, 404, 407, 408, 409, 425, 429);

  private final String reason;

  private record PermanentProblem(Description description) implements ProblemType {
    @Override
    public boolean retryable() {
      return false;
    }

    @Override
    public KeyAction keyAction() {
      return KeyAction.FIX;
    }
  }

  /** Creates a rejection from the 4xx status of the provider's response. */
  public RejectedByProviderException(int status) {
    this(
        "http-" + status,
        "The payment provider refused to open a payment, with HTTP status " + status + ".");
  }

  /** Creates a rejection from a code of 1 to 64 characters and a human-readable detail. */
  public RejectedByProviderException(String reason, String detail) {
    super(Problem.of(new PermanentProblem(ProviderProblem.FAILED.description()), detail));
    this.reason = reason;
  }

  /** Whether a response with this HTTP status is a definitive rejection. */
  public static boolean isRejection(int status) {
    return status >= 400 && status < 500 && !INCONCLUSIVE_STATUSES.contains(status);
  }

  /** A code, such as {@code http-422}. */
  public String reason() {
    return reason;
  }
}
