package org.justonce.console.page;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.justonce.business.BusinessTime;
import org.justonce.sql.StoredInstant;

/** Formats absolute and relative times for the console, in its configured time zone. */
@Named("times")
@ApplicationScoped
public class Times {

  private static final String DASH = "–";
  private static final DateTimeFormatter EXACT = formatter("uuuu-MM-dd HH:mm:ss z");
  private static final DateTimeFormatter DATE_AND_TIME = formatter("d MMM uuuu, HH:mm");

  private static DateTimeFormatter formatter(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
  }

  /** Whether the value holds a time, rather than null, an empty string or a dash. */
  public boolean isTime(Object time) {
    return time != null && !time.equals(DASH) && !time.equals("");
  }

  /** Formats a time like {@code 2030-12-31 23:59:59 UTC}. */
  public String exact(Object time) {
    return formatExact(instant(time));
  }

  /** Formats a time like "3 min ago" or "in 2 h", or as a date if it is a day or more away. */
  public String relative(Object time) {
    return relative(instant(time), StoredInstant.now());
  }

  static String relative(Instant time, Instant now) {
    Duration distance = Duration.between(time, now).abs();
    if (distance.toDays() > 0) {
      return DATE_AND_TIME.format(time.atZone(BusinessTime.zone()));
    }
    if (distance.toMinutes() == 0) {
      return time.isAfter(now.plusSeconds(1)) ? "within a minute" : "just now";
    }
    String length =
        distance.toHours() > 0 ? distance.toHours() + " h" : distance.toMinutes() + " min";
    return time.isAfter(now) ? "in " + length : length + " ago";
  }

  /** Whether this time has passed. Null gives false. */
  public boolean isPast(Instant time) {
    return time != null && time.isBefore(StoredInstant.now());
  }

  /** Formats a time like {@link #exact}. Null gives a dash. */
  public static String formatExact(Instant time) {
    return time == null ? DASH : EXACT.format(time.atZone(BusinessTime.zone()));
  }

  private static Instant instant(Object time) {
    return time instanceof Instant instant ? instant : Instant.parse(time.toString());
  }

  public LocalDate day(int daysAgo) {
    return BusinessTime.today().minusDays(daysAgo);
  }

  public YearMonth month(int monthsAgo) {
    return YearMonth.from(BusinessTime.today()).minusMonths(monthsAgo);
  }

  public String timeOfDay(Instant time) {
    return formatter("HH:mm:ss").format(time.atZone(BusinessTime.zone()));
  }

  public String getZone() {
    return BusinessTime.zone().getId();
  }
}
