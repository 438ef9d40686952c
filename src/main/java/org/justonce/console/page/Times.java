package org.justonce.console.page;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.justonce.application.BusinessTime;
import org.justonce.platform.StoredInstant;

/** Times as operators read them: how long ago, and exactly. All are in the business time zone. */
@Named("times")
@ApplicationScoped
public class Times {

  private static final String NONE = "–";
  private static final DateTimeFormatter EXACT = format("uuuu-MM-dd HH:mm:ss z");
  private static final DateTimeFormatter DAY = format("d MMM uuuu, HH:mm");

  private static DateTimeFormatter format(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
  }

  /** Whether it is an instant or the text of one, and not null or a dash. */
  public boolean isTime(Object time) {
    return time != null && !time.equals(NONE) && !time.equals("");
  }

  /** For example {@code 2030-12-31 23:59:59 UTC}. */
  public String exact(Object time) {
    return exactly(instant(time));
  }

  /** For example "3 min ago", "in 2 h"; the date for what is a day or more away. */
  public String near(Object time) {
    return near(instant(time), StoredInstant.now());
  }

  static String near(Instant time, Instant now) {
    Duration away = Duration.between(time, now).abs();
    if (away.toDays() > 0) {
      return DAY.format(time.atZone(BusinessTime.zone()));
    }
    if (away.toMinutes() == 0) {
      return time.isAfter(now.plusSeconds(1)) ? "within a minute" : "just now";
    }
    String length = away.toHours() > 0 ? away.toHours() + " h" : away.toMinutes() + " min";
    return time.isAfter(now) ? "in " + length : length + " ago";
  }

  /** As {@link #exact}; a dash for null. */
  public static String exactly(Instant time) {
    return time == null ? NONE : EXACT.format(time.atZone(BusinessTime.zone()));
  }

  private static Instant instant(Object time) {
    return time instanceof Instant instant ? instant : Instant.parse(time.toString());
  }

  /** The day in the business time zone that lies so many days back. */
  public LocalDate day(int back) {
    return BusinessTime.today().minusDays(back);
  }

  /** The month that lies so many months back. */
  public YearMonth month(int back) {
    return YearMonth.from(BusinessTime.today()).minusMonths(back);
  }

  /** The time of day, as {@code 23:59:59}. */
  public String clock(Instant time) {
    return format("HH:mm:ss").format(time.atZone(BusinessTime.zone()));
  }

  public String getZone() {
    return BusinessTime.zone().getId();
  }
}
