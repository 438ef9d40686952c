package org.justonce.application;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Computes the signature of inbound and outbound webhooks.
 *
 * <p>Source: Standard Webhooks 1.0, "Signature scheme", symmetric.
 */
public final class WebhookSignature {

  /** The prefix of a signature of this scheme. */
  public static final String VERSION = "v1,";

  /** The prefix of a base64-encoded secret. */
  public static final String SECRET_PREFIX = "whsec_";

  private static final String ALGORITHM = "HmacSHA256";

  private WebhookSignature() {}

  /**
   * Returns the signature with its version prefix.
   *
   * @param timestamp the exact value of the timestamp header
   */
  public static String of(byte[] key, String id, String timestamp, byte[] body) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      mac.update((id + "." + timestamp + ".").getBytes(StandardCharsets.US_ASCII));
      return VERSION + Base64.getEncoder().encodeToString(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has HMAC-SHA256", e);
    }
  }
}
