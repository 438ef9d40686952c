package org.justonce.application.paging;

import java.time.Instant;
import org.justonce.platform.ListQuery;

/**
 * The part of a list by time that is read next.
 *
 * @param after exclusive; null for no beginning
 * @param before exclusive; null for no end
 * @param cursor the last entry of the page before; null for the first page
 */
public record TimeSlice(Instant after, Instant before, boolean isNewestFirst, ListCursor cursor) {

  /** Of all time. */
  public static TimeSlice oldestFirst(ListCursor cursor) {
    return new TimeSlice(null, null, false, cursor);
  }

  /** Narrows and sorts a query by these two columns. */
  public ListQuery applyTo(ListQuery query, String time, String id) {
    String direction = isNewestFirst ? " DESC" : "";
    return query
        .and(time + " > ?", after)
        .and(time + " < ?", before)
        .orderBy(time + direction, id + direction)
        .after(cursor, ListCursor::keys);
  }
}
