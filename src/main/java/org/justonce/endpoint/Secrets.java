package org.justonce.endpoint;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.application.WebhookSignature;

/**
 * What an endpoint's events are signed with: its newest secret, and older ones until their overlap
 * ends.
 *
 * @param stored each as {@code whsec_…@end}, separated by blanks, the newest first; the end is in
 *     seconds since 1970
 */
record Secrets(String stored) {

  /** So many are valid at once at most. */
  static final int MOST = 5;

  private static final int BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private record Secret(String text, long end) {}

  /** Of a new endpoint. */
  static Secrets first() {
    return new Secrets("").rotated(Instant.EPOCH, Duration.ZERO);
  }

  /** With a new secret. The others end after the overlap, or when they would have ended before. */
  Secrets rotated(Instant now, Duration overlap) {
    byte[] key = new byte[BYTES];
    RANDOM.nextBytes(key);
    Secret fresh =
        new Secret(
            WebhookSignature.SECRET_PREFIX + Base64.getEncoder().encodeToString(key),
            Long.MAX_VALUE);
    long end = now.plus(overlap).getEpochSecond();
    Stream<Secret> older =
        validAt(now).map(old -> new Secret(old.text(), Math.min(old.end(), end)));
    return new Secrets(
        Stream.concat(Stream.of(fresh), older)
            .map(one -> one.text() + "@" + one.end())
            .collect(Collectors.joining(" ")));
  }

  String newest() {
    return stored.substring(0, stored.indexOf('@'));
  }

  long countAt(Instant now) {
    return validAt(now).count();
  }

  /** The header {@code webhook-signature}: one signature for each valid secret. */
  String sign(String id, Instant now, byte[] body) {
    return validAt(now)
        .map(
            one ->
                Base64.getDecoder()
                    .decode(one.text().substring(WebhookSignature.SECRET_PREFIX.length())))
        .map(key -> WebhookSignature.of(key, id, String.valueOf(now.getEpochSecond()), body))
        .collect(Collectors.joining(" "));
  }

  private Stream<Secret> validAt(Instant now) {
    return Stream.of(stored.split(" "))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> entry.split("@", 2))
        .map(parts -> new Secret(parts[0], Long.parseLong(parts[1])))
        .filter(one -> one.end() > now.getEpochSecond());
  }

  /** Without any value. */
  @Override
  public String toString() {
    return "Secrets";
  }
}
