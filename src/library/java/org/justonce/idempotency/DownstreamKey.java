package org.justonce.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.justonce.idempotency.transaction.KeyedRequest;
import org.justonce.text.Sha256;

/**
 * The key under which a protected operation asks another system: the same for every try of one
 * request, different for every other tenant and key.
 */
public final class DownstreamKey {

  private DownstreamKey() {}

  /**
   * The key derived from tenant and {@code Idempotency-Key} of the running call: 64 hexadecimal
   * digits; empty for a call without a key.
   */
  public static Optional<String> of(HttpServletRequest request) {
    return KeyedRequest.of(request).map(keyed -> of(keyed.key()));
  }

  /** The same for any key. */
  public static String of(RecordId key) {
    // the length in front keeps tenant and key apart
    return Sha256.hex(key.tenant().length() + ":" + key.tenant() + key.key());
  }
}
