package org.justonce.node.paging;

import java.time.Instant;
import org.justonce.sql.ListQuery;

/**
 * The time range, direction and cursor of the next page of a list that is sorted by time.
 *
 * @param after the exclusive lower bound; null for none
 * @param before the exclusive upper bound; null for none
 * @param cursor the last entry of the page before; null for the first page
 */
public record TimeSlice(Instant after, Instant before, boolean isNewestFirst, ListCursor cursor) {

  /** A slice without time bounds. */
  public static TimeSlice oldestFirst(ListCursor cursor) {
    return new TimeSlice(null, null, false, cursor);
  }

  /** Adds the range, sort order and cursor to the query. */
  public ListQuery applyTo(ListQuery query, String timeColumn, String idColumn) {
    String direction = isNewestFirst ? " DESC" : "";
    return query
        .and(timeColumn + " > ?", after)
        .and(timeColumn + " < ?", before)
        .orderBy(timeColumn + direction, idColumn + direction)
        .after(cursor, ListCursor::keys);
  }
}
