package org.justonce.admin.api;

import jakarta.ws.rs.QueryParam;
import java.util.Optional;
import org.justonce.application.paging.QueryParameter;
import org.justonce.messaging.EventFilter;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.StoredEvent;
import org.justonce.platform.Identifiers;
import org.justonce.platform.PageLimit;

/** The query parameters of the list of events in the outbox. */
public class OutboxSearch {

  @QueryParam("state")
  private String state;

  @QueryParam("stream")
  private String stream;

  @QueryParam("type")
  private String type;

  @QueryParam("order")
  private String order;

  @QueryParam("limit")
  private String limit;

  @QueryParam("after")
  private String after;

  /**
   * What is asked for.
   *
   * @param after the id of the last event of the page before
   */
  public record Page(EventFilter filter, OutboxEvents.Order order, String after, int limit) {}

  /** Of the API, which fills it from the request. */
  public OutboxSearch() {}

  /** What somebody has typed in; each may be null. */
  public OutboxSearch(
      String state, String stream, String type, String order, String after, int limit) {
    this.state = state;
    this.stream = stream;
    this.type = type;
    this.order = order;
    this.after = after;
    this.limit = String.valueOf(limit);
  }

  /**
   * Reads them.
   *
   * @throws org.justonce.platform.ProblemException 400 {@code invalid-parameter}
   */
  public Page read() {
    OutboxEvents.Order given = QueryParameter.name("order", order, OutboxEvents.Order.class);
    return new Page(
        new EventFilter(
            QueryParameter.name("state", state, StoredEvent.State.class),
            QueryParameter.text("stream", stream),
            QueryParameter.text("type", type)),
        given == null ? OutboxEvents.Order.NEWEST : given,
        QueryParameter.cursor(after, text -> Optional.of(text).filter(Identifiers::isWellFormed)),
        PageLimit.read(limit));
  }
}
