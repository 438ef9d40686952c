package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Map;
import java.util.Optional;
import org.justonce.admin.EventOrderId;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PagedList;
import org.justonce.node.paging.ListCursor;
import org.justonce.provider.ProviderEvent;
import org.justonce.provider.ProviderEventStore;

/** The console's list and detail pages of provider webhooks that were ignored or rejected. */
@Named("providerEvents")
@RequestScoped
public class ProviderEventsPage extends PagedList<ProviderEvent> {

  /** The advice for operators, by the reason why an event is listed. */
  static final Map<String, String> ADVICE =
      Map.of(
          "unknown-type",
          "Its type is unknown, or its data is incomplete. If it reports a"
              + " payment, mark the order as paid, and ask the provider to send a known type.",
          "unreadable",
          "This is not a valid event. Read the body, then ask the provider what it means.",
          "unknown-subject",
          "No order or payment fits it yet. A refund or dispute is in the journal, and reaches an order"
              + " with its payment, or when you record it there under this id. Look at the order, and for the"
              + " money among the unapplied payments.",
          "other-amount",
          "It names another amount than the refund has, and is not booked; or it is booked, and more"
              + " was refunded than paid. Compare the order's refunds with the provider's dashboard. Record"
              + " a refund that is missing, and take back a record that is wrong.",
          "other-account",
          "It is of another account, or its mode (live or test) is not that of the API key. Check which webhooks point here.",
          "refund-doubled",
          "The provider made two refunds for one request, and both are booked. Ask the customer to return one.",
          "discarded",
          "Its dead letter was discarded. If the order lacks this refund or dispute, have it sent again with a new id.",
          "webhook-missed",
          "Polling found it, and it is booked. Check the webhook's URL, secret and event types at the provider.",
          "wrong-signature",
          "The secret here is not the provider's, or somebody else has called. Compare the secret"
              + " with the provider's.",
          "wrong-time",
          "It was signed too long ago, or the clocks differ. Check the clock of the server, then"
              + " have the provider send it again.");

  @Inject private ProviderEventStore events;

  private Optional<ProviderEvent> event = Optional.empty();

  public void load() {
    loadPage(
        limit ->
            events.list(
                PageParameters.text("provider"),
                PageParameters.enumValue("reason", ProviderEventStore.Reason.class),
                PageParameters.cursor(ListCursor::decode),
                limit),
        last -> last.cursor().encode());
  }

  public void loadDetailPage() {
    event = events.find(FormFields.submitted("id"));
  }

  /** Returns the event of the detail page, or null if it does not exist. */
  public ProviderEvent getEvent() {
    return event.orElse(null);
  }

  /** Returns the order id in the event's body, or null. */
  public String getOrderId() {
    return EventOrderId.extract(getEvent().body()).orElse(null);
  }

  public String advice(ProviderEvent providerEvent) {
    return ADVICE.get(providerEvent.reason());
  }

  public ProviderEventStore.Reason[] getReasons() {
    return ProviderEventStore.Reason.values();
  }

  /** Describes the unreadable field of the event's body, or returns null. */
  public String getParseError() {
    return event
        .map(ProviderEvent::body)
        .flatMap(body -> ProviderEventStore.parseErrorOf(getEvent().provider(), body))
        .orElse(null);
  }
}
