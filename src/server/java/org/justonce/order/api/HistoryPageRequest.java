package org.justonce.order.api;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.TextCursor;
import org.justonce.order.HistoryView;
import org.justonce.order.query.OrderQueries;
import org.justonce.paging.PageLimit;
import org.justonce.paging.PageResponse;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.ProblemException;
import org.justonce.sql.Identifiers;

/**
 * A request for one page of an order's history.
 *
 * @param limit 1 to 200
 * @param after the id of the previous page's last entry; null for the first page
 */
public record HistoryPageRequest(int limit, String after) {

  /** Keeps the cursor non-empty for a history's first entry, whose id is the empty string. */
  private static final String CURSOR_PREFIX = "h";

  /** Parses the parameters (empty means absent), or throws a 400 {@link ProblemException}. */
  public static HistoryPageRequest read(String limit, String after) {
    return new HistoryPageRequest(
        PageLimit.read(limit), QueryParameter.cursor(after, HistoryPageRequest::decode));
  }

  private static Optional<String> decode(String cursor) {
    return TextCursor.decode(cursor)
        .filter(id -> id.startsWith(CURSOR_PREFIX))
        .map(id -> id.substring(CURSOR_PREFIX.length()))
        .filter(id -> id.isEmpty() || Identifiers.isWellFormed(id));
  }

  /** Returns 200 with the items and a Link to any next page, or 404 {@code order-not-found}. */
  public Response toResponse(
      OrderQueries queries, TenantScope tenant, String orderId, UriInfo uri) {
    return queries
        .history(tenant, orderId, after, limit + 1)
        .map(
            views ->
                PageResponse.of(uri, views, limit, HistoryView::json, HistoryPageRequest::cursor))
        .orElseGet(() -> Refusals.orderNotFound(orderId));
  }

  /** The cursor of the page after this entry, in the form that {@link #read} accepts. */
  public static String cursor(HistoryView last) {
    return TextCursor.encode(CURSOR_PREFIX + last.entryId());
  }
}
