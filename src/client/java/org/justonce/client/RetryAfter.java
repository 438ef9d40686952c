package org.justonce.client;

import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Reads {@code Retry-After}: seconds or a date. Source: RFC 9110, section 10.2.3. */
final class RetryAfter {

  private static final int MAX_DIGITS = 18;

  private RetryAfter() {}

  /**
   * How long the server asks to wait; empty if it does not ask, or the header is unreadable. A date
   * counts from the response's {@code Date}, since the clocks may differ, or else from {@code now}.
   */
  static Optional<Duration> of(HttpHeaders headers, Instant now) {
    String value = headers.firstValue("Retry-After").orElse("").strip();
    if (value.matches("[0-9]+")) {
      return Optional.of(
          Duration.ofSeconds(value.length() > MAX_DIGITS ? Long.MAX_VALUE : Long.parseLong(value)));
    }
    Instant from = headers.firstValue("Date").flatMap(RetryAfter::parseDate).orElse(now);
    return parseDate(value)
        .map(until -> until.isAfter(from) ? Duration.between(from, until) : Duration.ZERO);
  }

  private static Optional<Instant> parseDate(String text) {
    try {
      return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeParseException unreadable) {
      return Optional.empty();
    }
  }
}
