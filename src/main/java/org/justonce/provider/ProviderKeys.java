package org.justonce.provider;

import org.justonce.order.value.AuthorizationRequest;
import org.justonce.platform.Sha256;

/**
 * How a provider wants its idempotency keys. Each attempt keeps the key that it began with,
 * whatever the settings say later.
 *
 * <p>Source: draft-ietf-httpapi-idempotency-key-header, section 2.1, wants a quoted string; many
 * providers take the bare text only.
 *
 * @param length the most characters that it takes
 * @param isQuoted whether the key stands between quotes, which do not count
 */
public record ProviderKeys(int length, boolean isQuoted) {

  /** The key of an attempt: the same whoever makes it. */
  String of(String orderId, String provider, int attempt) {
    return fit("justonce-" + orderId + "-" + provider + (attempt == 1 ? "" : "-" + attempt));
  }

  /** The one key that a refund ever has. */
  public String ofRefund(String refundId) {
    return fit("justonce-refund-" + refundId);
  }

  /** The key of a capture. It changes only after proof that nothing was captured. */
  public String ofCapture(AuthorizationRequest hold) {
    return fit(
        "justonce-capture-" + hold.id() + (hold.keyNumber() == 0 ? "" : "-" + hold.keyNumber()));
  }

  private String fit(String wanted) {
    String text = wanted;
    if (text.length() > length) {
      String hash = Sha256.hex(text);
      text = hash.substring(0, Math.min(length, hash.length()));
    }
    return isQuoted ? '"' + text + '"' : text;
  }
}
