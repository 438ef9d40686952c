package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import org.justonce.admin.AuditedEndpoints;
import org.justonce.admin.ResendEvents;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormDeeds;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PagedList;
import org.justonce.endpoint.Endpoint;
import org.justonce.endpoint.EndpointQueries;
import org.justonce.endpoint.Resend;
import org.justonce.platform.ProblemException;

/** The console page that resends past events to a webhook endpoint or the JMS event topic. */
@Named("resends")
@RequestScoped
public class ResendsPage extends PagedList<Resend> {

  private static final Map<String, String> LABELS =
      Map.of("eventId", "Event", "from", "From", "to", "Until", "reason", "Reason");

  @Inject private EndpointQueries queries;
  @Inject private AuditedEndpoints auditedActions;
  @Inject private FormDeeds formDeduplicator;

  private String endpointId;
  private String eventId;
  private Endpoint endpoint;

  private String formToken;
  private String from;
  private String to;

  public void load() {
    endpoint = queries.find(endpointId).orElse(null);
    loadPage(
        limit ->
            queries.resends(
                endpoint == null ? null : endpoint.id(), PageParameters.text("after"), limit),
        Resend::id);
  }

  public boolean isToTopic() {
    return endpointId == null || endpointId.isEmpty();
  }

  /** Returns the target endpoint, or null if it does not exist or the target is the topic. */
  public Endpoint getEndpoint() {
    return endpoint;
  }

  /** Starts the resend once, however often the form is submitted. */
  public String send() {
    try {
      FormFields fields =
          new FormFields()
              .with("endpointId", endpointId)
              .with("topic", isToTopic())
              .with("eventId", eventId)
              .with("from", inUtc(from))
              .with("to", inUtc(to))
              .with("reason", getReason());
      ResendEvents command = fields.read(ResendEvents::read);
      if (formDeduplicator
          .once(formToken, () -> auditedActions.resend(command, ConsolePage.operatorName()).id())
          .isEmpty()) {
        return ConsolePage.showErrorHere(
            "This page has expired. Nothing was sent. Open the page again.");
      }
    } catch (ProblemException e) {
      return ConsolePage.showErrorHere(e, LABELS);
    }
    ConsolePage.showSuccess("The resend has started. The list below shows its progress.");
    return ConsolePage.redirectTo(
        isToTopic() ? "resends.xhtml" : "resends.xhtml?endpoint=" + endpoint.id());
  }

  /** Converts a local time in the console's zone to UTC. Invalid input is returned unchanged. */
  private static String inUtc(String input) {
    try {
      return input == null
          ? null
          : LocalDateTime.parse(input).atZone(BusinessTime.zone()).toInstant().toString();
    } catch (DateTimeParseException e) {
      return input;
    }
  }

  /** Returns the token that identifies repeated submissions of this form. */
  public String getFormToken() {
    if (formToken == null) {
      formToken = formDeduplicator.open();
    }
    return formToken;
  }

  public void setFormToken(String formToken) {
    this.formToken = formToken;
  }

  public String getEndpointId() {
    return endpointId;
  }

  public void setEndpointId(String endpointId) {
    this.endpointId = endpointId;
  }

  public String getEventId() {
    return eventId;
  }

  public void setEventId(String eventId) {
    this.eventId = eventId;
  }

  public String getFrom() {
    return from;
  }

  public void setFrom(String from) {
    this.from = from;
  }

  public String getTo() {
    return to;
  }

  public void setTo(String to) {
    this.to = to;
  }
}
