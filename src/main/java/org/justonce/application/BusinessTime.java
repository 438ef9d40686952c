package org.justonce.application;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import org.justonce.platform.StoredInstant;

/** The time zone of the console, daily totals and exports. What is stored stays in UTC. */
public final class BusinessTime {
  private static volatile ZoneId zone = ZoneId.of("UTC");

  private BusinessTime() {}

  /** Takes the value of {@code justonce.time-zone}. */
  public static void use(String name) {
    zone = ZoneId.of(name);
  }

  public static ZoneId zone() {
    return zone;
  }

  public static LocalDate today() {
    return LocalDate.ofInstant(StoredInstant.now(), zone);
  }

  /** A day lasts until the start of the next, which may be 23 or 25 hours later. */
  public static Instant start(LocalDate day) {
    return day.atStartOfDay(zone).toInstant();
  }

  /** For example "Created (Europe/Berlin)". */
  public static String titled(String title) {
    return title + " (" + zone + ")";
  }

  /** A cell of an export: an instant gets the offset of the zone, all else stays as it is. */
  public static Object cell(Object value) {
    return value instanceof Instant time ? time.atZone(zone).toOffsetDateTime() : value;
  }
}
