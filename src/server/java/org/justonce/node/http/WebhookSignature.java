package org.justonce.node.http;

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

  public static final String VERSION_PREFIX = "v1,";

  /** The prefix of a base64-encoded secret. */
  public static final String SECRET_PREFIX = "whsec_";

  private static final String ALGORITHM = "HmacSHA256";

  private WebhookSignature() {}

  /** Returns the signature with its version prefix. Pass the header values unchanged. */
  public static String compute(
      byte[] secret, String idHeader, String timestampHeader, byte[] body) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret, ALGORITHM));
      mac.update((idHeader + "." + timestampHeader + ".").getBytes(StandardCharsets.US_ASCII));
      return VERSION_PREFIX + Base64.getEncoder().encodeToString(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has HMAC-SHA256", e);
    }
  }
}
