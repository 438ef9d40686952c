package org.justonce.endpoint;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.node.http.WebhookSignature;

/**
 * The signing secrets of a webhook endpoint: the newest secret, and older secrets that stay valid
 * for an overlap period after a rotation.
 *
 * @param stored space-separated {@code whsec_…@expiry} in epoch seconds, newest first
 */
record Secrets(String stored) {

  static final int MAX_VALID = 5;

  private static final int KEY_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private record Secret(String text, long expiry) {}

  static Secrets generate() {
    return new Secrets("").rotated(Instant.EPOCH, Duration.ZERO);
  }

  /** Returns a copy with a new secret, in which older secrets expire within the overlap. */
  Secrets rotated(Instant now, Duration overlap) {
    byte[] key = new byte[KEY_BYTES];
    RANDOM.nextBytes(key);
    Secret newSecret =
        new Secret(
            WebhookSignature.SECRET_PREFIX + Base64.getEncoder().encodeToString(key),
            Long.MAX_VALUE);
    long overlapEnd = now.plus(overlap).getEpochSecond();
    Stream<Secret> older =
        validAt(now).map(old -> new Secret(old.text(), Math.min(old.expiry(), overlapEnd)));
    return new Secrets(
        Stream.concat(Stream.of(newSecret), older)
            .map(secret -> secret.text() + "@" + secret.expiry())
            .collect(Collectors.joining(" ")));
  }

  String newest() {
    return stored.substring(0, stored.indexOf('@'));
  }

  long countValidAt(Instant now) {
    return validAt(now).count();
  }

  /** The header {@code webhook-signature}: one signature for each valid secret. */
  String sign(String id, Instant now, byte[] body) {
    return validAt(now)
        .map(
            secret ->
                Base64.getDecoder()
                    .decode(secret.text().substring(WebhookSignature.SECRET_PREFIX.length())))
        .map(key -> WebhookSignature.compute(key, id, String.valueOf(now.getEpochSecond()), body))
        .collect(Collectors.joining(" "));
  }

  private Stream<Secret> validAt(Instant now) {
    return Stream.of(stored.split(" "))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> entry.split("@", 2))
        .map(parts -> new Secret(parts[0], Long.parseLong(parts[1])))
        .filter(secret -> secret.expiry() > now.getEpochSecond());
  }

  /** Omits the secrets. */
  @Override
  public String toString() {
    return "Secrets";
  }
}
