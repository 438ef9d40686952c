package org.justonce.operations;

import org.justonce.messaging.EventFilter;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.StoredEvent;
import org.justonce.paging.QueryParameter;

/** The query parameters of the list of events in the outbox; each may be null. */
public record OutboxSearch(String state, String stream, String type, String order) {

  /**
   * Reads which events are asked for.
   *
   * @throws org.justonce.platform.ProblemException 400 {@code invalid-parameter}
   */
  public EventFilter filter() {
    return new EventFilter(
        QueryParameter.name("state", state, StoredEvent.State.class),
        QueryParameter.text("stream", stream),
        QueryParameter.text("type", type));
  }

  /** Reads their order, and throws as {@link #filter} does. */
  public OutboxEvents.Order sortOrder() {
    OutboxEvents.Order given = QueryParameter.name("order", order, OutboxEvents.Order.class);
    return given == null ? OutboxEvents.Order.NEWEST : given;
  }
}
