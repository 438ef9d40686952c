package org.justonce.endpoint;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import org.apache.hc.client5.http.utils.DateUtils;

/** Reads the header {@code Retry-After}. Source: RFC 9110, 10.2.3. */
final class RetryAfter {
  /** Caps the delay, so that a wrong header cannot use up an event's retry period. */
  private static final long MAX_SECONDS = Duration.ofHours(6).toSeconds();

  private RetryAfter() {}

  /** Parses seconds or an HTTP date. Returns zero for an invalid value or a past date. */
  static Duration of(String header, Instant now) {
    String text = header.strip();
    if (text.matches("[0-9]+")) {
      return Duration.ofSeconds(
          new BigInteger(text).min(BigInteger.valueOf(MAX_SECONDS)).longValue());
    }
    Instant date = DateUtils.parseStandardDate(text);
    return date == null || date.isBefore(now)
        ? Duration.ZERO
        : Duration.ofSeconds(Math.min(MAX_SECONDS, date.getEpochSecond() - now.getEpochSecond()));
  }
}
