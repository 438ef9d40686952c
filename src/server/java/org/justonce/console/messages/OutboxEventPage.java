package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.justonce.admin.AuditedOutbox;
import org.justonce.admin.Reason;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.DetailPage;
import org.justonce.messaging.EventParking.Parking;
import org.justonce.messaging.EventParking.Retry;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.StoredEvent;
import org.justonce.sql.Identifiers;

/** One event of the outbox in the console, and what may be done to it. */
@Named("outboxEvent")
@RequestScoped
public class OutboxEventPage extends DetailPage {

  @Inject private OutboxEvents events;
  @Inject private AuditedOutbox changes;

  private Optional<StoredEvent> found = Optional.empty();
  private Optional<StoredEvent.Payload> payload = Optional.empty();

  /** Reads the event that the parameter names. */
  @Override
  public void load() {
    payload = name().flatMap(events::payload);
    found = payload.flatMap(any -> events.find(id));
  }

  private Optional<String> name() {
    return Optional.ofNullable(id).filter(Identifiers::isWellFormed);
  }

  /** Null when there is none. */
  public StoredEvent getEvent() {
    return found.orElse(null);
  }

  /** Null when there is no event. */
  public StoredEvent.Payload getPayload() {
    return payload.orElse(null);
  }

  /** The parked event for which it waits; null when there is none. */
  public String getWaitsFor() {
    return found.flatMap(events::waitsFor).orElse(null);
  }

  public boolean isUnsent() {
    return found.filter(event -> event.state() != StoredEvent.State.SENT).isPresent();
  }

  public boolean isParkable() {
    return isUnsent() && found.orElseThrow().state() != StoredEvent.State.PARKED;
  }

  /** Lets the next look of a relay find the event. */
  public String retry() {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    Retry.Outcome outcome =
        name()
            .map(one -> changes.retry(one, new Reason(getReason()), ConsolePage.operatorName()))
            .map(Retry::outcome)
            .orElse(Retry.Outcome.UNKNOWN);
    return switch (outcome) {
      case RETRIED -> done("The event will be sent as soon as possible.");
      case BEHIND_PARKED -> done("An earlier event of this order is parked. Retry that one first.");
      case BEING_SENT ->
          showError("The events of this order are being sent right now. Nothing was changed.");
      case ALREADY_SENT -> done("The event was already sent. Nothing was changed.");
      case UNKNOWN -> showError("This event no longer exists.");
    };
  }

  /** Keeps the event back, and what comes after it in its stream. */
  public String park() {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    Parking outcome =
        name()
            .map(one -> changes.park(one, new Reason(getReason()), ConsolePage.operatorName()))
            .orElse(Parking.UNKNOWN);
    return switch (outcome) {
      case PARKED ->
          done(
              "The event is parked. It and the later events of this order are not sent until you"
                  + " retry it.");
      case ALREADY_PARKED -> done("The event was already parked. Nothing was changed.");
      case CLAIMED ->
          showError(
              "The events of this order are being sent right now. Nothing was changed. Try again"
                  + " soon.");
      case ALREADY_SENT -> showError("The event was already sent. Nothing was changed.");
      case UNKNOWN -> showError("This event no longer exists.");
    };
  }

  private static String done(String message) {
    ConsolePage.showSuccess(message);
    return "/admin/outbox-event.xhtml?faces-redirect=true&includeViewParams=true";
  }
}
