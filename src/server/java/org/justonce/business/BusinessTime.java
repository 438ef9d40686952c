package org.justonce.business;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import org.justonce.sql.StoredInstant;

/** The time zone of the console, daily totals and exports. Stored times stay in UTC. */
public final class BusinessTime {
  private static volatile ZoneId zone = ZoneId.of("UTC");

  private BusinessTime() {}

  /** Sets the zone, from the value of {@code justonce.time-zone}. */
  public static void setZone(String name) {
    zone = ZoneId.of(name);
  }

  public static ZoneId zone() {
    return zone;
  }

  public static LocalDate today() {
    return dayOf(StoredInstant.now());
  }

  public static LocalDate dayOf(Instant time) {
    return LocalDate.ofInstant(time, zone);
  }

  /** The first instant of the day. The next day may start 23 or 25 hours later. */
  public static Instant startOfDay(LocalDate day) {
    return day.atStartOfDay(zone).toInstant();
  }

  /** Appends the zone to a column title, as in "Created (Europe/Berlin)". */
  public static String withZoneName(String title) {
    return title + " (" + zone + ")";
  }

  /** Converts a value for an export: instants get the zone's offset, others are unchanged. */
  public static Object toExportValue(Object value) {
    return value instanceof Instant time ? time.atZone(zone).toOffsetDateTime() : value;
  }
}
