package org.justonce.provider;

import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.text.Sha256;

/**
 * Builds idempotency keys in the format that a provider accepts. A payment attempt keeps the key
 * that it began with, even if the settings change.
 *
 * <p>Source: draft-ietf-httpapi-idempotency-key-header, section 2.1, requires a quoted string; many
 * providers accept only an unquoted one.
 *
 * @param maxLength the maximum length of a key, without quotes
 */
public record ProviderKeyFormat(int maxLength, boolean isQuoted) {

  /** The key of a payment attempt, which is the same on every node. */
  String ofPaymentAttempt(String orderId, String provider, int attempt) {
    return format("justonce-" + orderId + "-" + provider + (attempt == 1 ? "" : "-" + attempt));
  }

  /** The key of a refund, which never changes. */
  public String ofRefund(String refundId) {
    return format("justonce-refund-" + refundId);
  }

  /** The key of a capture. It changes only after proof that nothing was captured. */
  public String ofCapture(AuthorizationSnapshot hold) {
    return format(
        "justonce-capture-" + hold.id() + (hold.keyNumber() == 0 ? "" : "-" + hold.keyNumber()));
  }

  private String format(String key) {
    String text = key;
    if (text.length() > maxLength) {
      String hash = Sha256.hex(text);
      text = hash.substring(0, Math.min(maxLength, hash.length()));
    }
    return isQuoted ? '"' + text + '"' : text;
  }
}
