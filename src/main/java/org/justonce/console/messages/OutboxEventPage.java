package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.justonce.admin.AuditedOutbox;
import org.justonce.admin.Reason;
import org.justonce.console.page.ConsolePage;
import org.justonce.messaging.EventParking.Parking;
import org.justonce.messaging.EventParking.Retry;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.StoredEvent;
import org.justonce.platform.Identifiers;

/** One event of the outbox in the console, and what may be done to it. */
@Named("outboxEvent")
@RequestScoped
public class OutboxEventPage {

  private static final int MAX_REASON = 1024;

  @Inject private OutboxEvents events;
  @Inject private AuditedOutbox changes;

  private String id;
  private String reason;
  private Optional<StoredEvent> found = Optional.empty();
  private Optional<StoredEvent.Payload> payload = Optional.empty();

  /** Reads the event that the parameter names. */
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
    if (!ConsolePage.validateReason(reason, MAX_REASON)) {
      return null;
    }
    Retry.Outcome outcome =
        name()
            .map(one -> changes.retry(one, new Reason(reason), ConsolePage.operatorName()))
            .map(Retry::outcome)
            .orElse(Retry.Outcome.UNKNOWN);
    switch (outcome) {
      case RETRIED -> ConsolePage.showSuccess("The event will be sent as soon as possible.");
      case BEHIND_PARKED ->
          ConsolePage.showSuccess(
              "An earlier event of this order is parked. Retry that one first.");
      case BEING_SENT -> {
        return stay("The events of this order are being sent right now. Nothing was changed.");
      }
      case ALREADY_SENT ->
          ConsolePage.showSuccess("The event was already sent. Nothing was changed.");
      case UNKNOWN -> {
        return stay("This event no longer exists.");
      }
      default -> throw new IllegalStateException(outcome.name());
    }
    return again();
  }

  /** Keeps the event back, and what comes after it in its stream. */
  public String park() {
    if (!ConsolePage.validateReason(reason, MAX_REASON)) {
      return null;
    }
    Parking outcome =
        name()
            .map(one -> changes.park(one, new Reason(reason), ConsolePage.operatorName()))
            .orElse(Parking.UNKNOWN);
    switch (outcome) {
      case PARKED ->
          ConsolePage.showSuccess(
              "The event is parked. It and the later events of this order are not sent until you"
                  + " retry it.");
      case ALREADY_PARKED ->
          ConsolePage.showSuccess("The event was already parked. Nothing was changed.");
      case CLAIMED -> {
        return stay(
            "The events of this order are being sent right now. Nothing was changed. Try again"
                + " soon.");
      }
      case ALREADY_SENT -> {
        return stay("The event was already sent. Nothing was changed.");
      }
      case UNKNOWN -> {
        return stay("This event no longer exists.");
      }
      default -> throw new IllegalStateException(outcome.name());
    }
    return again();
  }

  /** With what was typed in, and the event as it is now. */
  private String stay(String refusal) {
    ConsolePage.showErrorHere(refusal);
    load();
    return null;
  }

  private static String again() {
    return "/admin/outbox-event.xhtml?faces-redirect=true&includeViewParams=true";
  }

  public String getId() {
    return id;
  }

  public void setId(String id) {
    this.id = id;
  }

  public String getReason() {
    return reason;
  }

  public void setReason(String reason) {
    this.reason = reason;
  }
}
