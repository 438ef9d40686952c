package org.justonce.endpoint;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import org.apache.hc.client5.http.utils.DateUtils;

/** Reads the header {@code Retry-After}. Source: RFC 9110, 10.2.3. */
final class RetryAfter {
  /** A wrong header must not use up the days for which an event is retried. */
  private static final long LONGEST_SECONDS = Duration.ofHours(6).toSeconds();

  private RetryAfter() {}

  /** Seconds or a date; zero for what is neither, or is over. */
  static Duration of(String header, Instant now) {
    String text = header.strip();
    if (text.matches("[0-9]+")) {
      return Duration.ofSeconds(
          new BigInteger(text).min(BigInteger.valueOf(LONGEST_SECONDS)).longValue());
    }
    Instant date = DateUtils.parseStandardDate(text);
    return date == null || date.isBefore(now)
        ? Duration.ZERO
        : Duration.ofSeconds(
            Math.min(LONGEST_SECONDS, date.getEpochSecond() - now.getEpochSecond()));
  }
}
