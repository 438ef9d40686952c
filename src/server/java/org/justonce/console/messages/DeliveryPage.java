package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PagedList;
import org.justonce.console.page.Times;
import org.justonce.endpoint.Attempt;
import org.justonce.endpoint.Delivery;
import org.justonce.endpoint.Endpoint;
import org.justonce.endpoint.EndpointQueries;

/** The console page of one webhook delivery: the event's body and each attempt's response. */
@Named("delivery")
@RequestScoped
public class DeliveryPage extends PagedList<Attempt> {

  @Inject private EndpointQueries queries;

  private Endpoint endpoint;
  private Delivery delivery;

  public void load() {
    String eventId = FormFields.submitted("event");
    endpoint = queries.find(FormFields.submitted("endpoint")).orElse(null);
    delivery = endpoint == null ? null : queries.delivery(endpoint, eventId).orElse(null);
    if (delivery != null) {
      loadPage(
          limit -> queries.attempts(endpoint, eventId, PageParameters.text("after"), limit),
          Attempt::id);
    }
  }

  /** Returns the delivery, or null if it or its endpoint does not exist. */
  public Delivery getDelivery() {
    return delivery;
  }

  public Endpoint getEndpoint() {
    return endpoint;
  }

  public String getProgressMessage() {
    if (delivery.state() == Delivery.State.WAITING && !endpoint.isEnabled()) {
      return "It waits until the endpoint is enabled.";
    }
    return switch (delivery.step()) {
      case NEW -> "It waits for its turn.";
      case TRIED ->
          "The next attempt is not before " + Times.formatExact(delivery.nextTryAt()) + ".";
      case BEHIND -> "It waits for an earlier event of its order.";
      case TAKEN -> "Delivered at " + Times.formatExact(delivery.endedAt()) + ".";
      case FAILED -> "Retries ended at " + Times.formatExact(delivery.endedAt()) + ".";
    };
  }
}
