package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.console.page.OrderNames;
import org.justonce.console.page.PageParameters;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.StoredEvent;
import org.justonce.operations.OutboxSearch;
import org.justonce.paging.QueryParameter;

/** The console's list of outbox events. An event's "stream" is the id of its order. */
@Named("outbox")
@RequestScoped
public class OutboxPage extends ListPage<StoredEvent> {

  @Inject private OrderNames orderNames;
  @Inject private OutboxEvents events;

  @Override
  protected List<StoredEvent> readRows(String after, int limit) {
    String sort = PageParameters.text("sort");
    OutboxSearch search =
        new OutboxSearch(
            PageParameters.text("state"),
            orderNames.idOf(PageParameters.text("stream"), TenantScope.ALL),
            PageParameters.text("type"),
            sort);
    OutboxEvents.Order sortOrder = search.sortOrder();
    return events.listByTime(
        search.filter(), sortOrder, QueryParameter.cursor(after, QueryParameter::idCursor), limit);
  }

  @Override
  protected String cursor(StoredEvent row) {
    return row.id();
  }

  @Override
  protected Optional<Function<StoredEvent, String>> orderIdExtractor() {
    return Optional.of(StoredEvent::stream);
  }

  @Override
  protected List<FileColumn<StoredEvent>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Created"), StoredEvent::createdAt),
        new FileColumn<>("Event", StoredEvent::id),
        new FileColumn<>("Order", StoredEvent::stream),
        new FileColumn<>("Sequence", StoredEvent::sequence),
        new FileColumn<>("Type", StoredEvent::type),
        new FileColumn<>("State", row -> new Labels().of(row.state())),
        new FileColumn<>(BusinessTime.withZoneName("Sent"), StoredEvent::sentAt));
  }

  /** The server never discards an event, and none expires. */
  public StoredEvent.State[] getStates() {
    return EnumSet.range(StoredEvent.State.WAITING, StoredEvent.State.SENT)
        .toArray(StoredEvent.State[]::new);
  }
}
