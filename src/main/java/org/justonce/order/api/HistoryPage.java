package org.justonce.order.api;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.application.paging.ListAnswer;
import org.justonce.application.paging.QueryParameter;
import org.justonce.application.paging.TextCursor;
import org.justonce.order.HistoryView;
import org.justonce.order.query.OrderQueries;
import org.justonce.platform.Identifiers;
import org.justonce.platform.PageLimit;
import org.justonce.platform.ProblemException;

/**
 * A page of an order's history, as it is asked for and answered.
 *
 * @param limit 1 to 200
 * @param after the last entry of the page before; null for the first page
 */
public record HistoryPage(int limit, String after) {

  /** Tells the place behind the first item, which has no id, from no place. */
  private static final String MARK = "h";

  /**
   * Reads the query parameters; an empty one counts as absent.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static HistoryPage read(String limit, String after) {
    return new HistoryPage(
        PageLimit.read(limit), QueryParameter.cursor(after, HistoryPage::decode));
  }

  private static Optional<String> decode(String cursor) {
    return TextCursor.decode(cursor)
        .filter(id -> id.startsWith(MARK))
        .map(id -> id.substring(MARK.length()))
        .filter(id -> id.isEmpty() || Identifiers.isWellFormed(id));
  }

  /**
   * The answer: 200 with the items, and a Link to the next page if there is more; 404 {@code
   * order-not-found}.
   */
  public Response answer(OrderQueries queries, TenantScope tenant, String orderId, UriInfo uri) {
    return queries
        .history(tenant, orderId, after, limit + 1)
        .map(views -> ListAnswer.of(uri, views, limit, HistoryView::json, HistoryPage::cursor))
        .orElseGet(() -> Refusals.orderNotFound(orderId));
  }

  /** The cursor of the page behind the entry, as {@link #read} takes it. */
  public static String cursor(HistoryView last) {
    return TextCursor.encode(MARK + last.entryId());
  }
}
