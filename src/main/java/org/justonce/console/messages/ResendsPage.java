package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import org.justonce.admin.AskResend;
import org.justonce.admin.AuditedEndpoints;
import org.justonce.application.BusinessTime;
import org.justonce.application.paging.QueryParameter;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormDeeds;
import org.justonce.console.page.FormMembers;
import org.justonce.console.page.ListedPage;
import org.justonce.endpoint.Endpoint;
import org.justonce.endpoint.EndpointQueries;
import org.justonce.endpoint.Resend;
import org.justonce.platform.ProblemException;

/**
 * Sends events again, to the endpoint that the address names or to the topic; lists the resends.
 */
@Named("resends")
@RequestScoped
public class ResendsPage {

  private static final Map<String, String> LABELS =
      Map.of("eventId", "Event", "from", "From", "to", "Until", "reason", "Reason");

  @Inject private EndpointQueries queries;
  @Inject private AuditedEndpoints changes;
  @Inject private FormDeeds deeds;

  private String endpointId;
  private String eventId;
  private String after;
  private Endpoint endpoint;
  private ListedPage<Resend> found = ListedPage.empty();

  private String form;
  private String from;
  private String to;
  private String reason;

  /** Reads the page that the parameters name. */
  public void load() {
    endpoint = queries.find(endpointId).orElse(null);
    found =
        ListedPage.read(
            limit ->
                queries.resends(
                    endpoint == null ? null : endpoint.id(),
                    QueryParameter.text("after", after),
                    limit),
            Resend::id);
  }

  public boolean isToTopic() {
    return endpointId == null || endpointId.isEmpty();
  }

  /** Null for the topic, and when there is none. */
  public Endpoint getEndpoint() {
    return endpoint;
  }

  public List<Resend> getItems() {
    return found.items();
  }

  /** The cursor of the next page; null on the last. */
  public String getNext() {
    return found.next();
  }

  /** Asks for the resend, once for each form that was shown. Here, with the reason, if it fails. */
  public String send() {
    try {
      FormMembers members =
          new FormMembers()
              .with("endpointId", endpointId)
              .with("topic", isToTopic())
              .with("eventId", eventId)
              .with("from", inUtc(from))
              .with("to", inUtc(to))
              .with("reason", reason);
      AskResend command = members.read(AskResend::read);
      if (deeds.once(form, () -> changes.resend(command, ConsolePage.operator()).id()).isEmpty()) {
        ConsolePage.refusedHere("This page has expired. Nothing was sent. Open the page again.");
        return null;
      }
    } catch (ProblemException e) {
      ConsolePage.refusedHere(e, LABELS);
      return null;
    }
    ConsolePage.done("The resend has started. The list below shows its progress.");
    return ConsolePage.leadTo(
        isToTopic() ? "resends.xhtml" : "resends.xhtml?endpoint=" + endpoint.id());
  }

  /** A browser's field for date and time gives no seconds and no zone. */
  private static String inUtc(String typed) {
    try {
      return typed == null
          ? null
          : LocalDateTime.parse(typed).atZone(BusinessTime.zone()).toInstant().toString();
    } catch (DateTimeParseException e) {
      return typed;
    }
  }

  /** The name of the form. */
  public String getForm() {
    if (form == null) {
      form = deeds.open();
    }
    return form;
  }

  public void setForm(String form) {
    this.form = form;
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

  public String getAfter() {
    return after;
  }

  public void setAfter(String after) {
    this.after = after;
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

  public String getReason() {
    return reason;
  }

  public void setReason(String reason) {
    this.reason = reason;
  }
}
