package org.justonce.refund;

import java.util.List;
import org.justonce.business.Refusal;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.text.Sha256;

/**
 * The idempotency key of a refund request. It stays with the refund, after the stored response has
 * expired too.
 *
 * @param scope whose key it is: the caller's tenant, or the caller if it has none
 */
public record RefundKey(String scope, String value) {

  /** The rejection of a request whose key belongs to a different refund. */
  public static final Refusal REUSED =
      new Refusal(
          IdempotencyProblem.KEY_REUSED,
          "A different refund was requested with this key. If this is a retry, send the first request unchanged.");

  /** The key in these values of the idempotency header, quoted or not; null for none. */
  public static RefundKey ofHeader(String scope, List<String> values) {
    return values.isEmpty()
        ? null
        : new RefundKey(
            scope,
            values.getFirst().strip().replaceFirst("^\"((?:[^\"\\\\]|\\\\.)*+)\"(;.*)?$", "$1"));
  }

  /** The rule must never change, because the hash is stored. */
  String hash() {
    return Sha256.hex(scope.length() + ":" + scope + value);
  }
}
