package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.admin.AuditedEndpoints;
import org.justonce.business.TenantScope;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.OrderNames;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PagedList;
import org.justonce.console.page.Times;
import org.justonce.endpoint.Attempt;
import org.justonce.endpoint.Delivery;
import org.justonce.endpoint.Endpoint;
import org.justonce.endpoint.EndpointQueries;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.ProblemException;

/** The console page that shows, enables or disables a webhook endpoint, with its deliveries. */
@Named("endpoint")
@RequestScoped
public class EndpointPage extends PagedList<Delivery> {

  private static final int COUNT_LIMIT = 10_000;

  @Inject private OrderNames orderNames;
  @Inject private EndpointQueries queries;
  @Inject private AuditedEndpoints auditedEndpoints;

  private String id;
  private Endpoint endpoint;
  private int waitingCount;
  private List<Attempt> lastAttempt = List.of();

  public void load() {
    endpoint = queries.find(id).orElse(null);
    if (endpoint != null) {
      waitingCount = queries.countWaiting(endpoint, COUNT_LIMIT);
      lastAttempt = queries.attempts(endpoint, null, null, 1);
      loadPage(
          limit ->
              queries.deliveries(
                  endpoint,
                  QueryParameter.name("state", FormFields.submitted("state"), Delivery.State.class),
                  orderNames.idOf(PageParameters.text("order"), TenantScope.of(endpoint.tenant())),
                  PageParameters.text("after"),
                  limit),
          Delivery::eventId);
    }
  }

  /** Returns the endpoint, or null if it does not exist. */
  public Endpoint getEndpoint() {
    return endpoint;
  }

  public String getWaitingCountText() {
    return waitingCount < COUNT_LIMIT ? String.valueOf(waitingCount) : COUNT_LIMIT + " or more";
  }

  /** Returns the latest delivery attempt, or null. */
  public Attempt getLastAttempt() {
    return lastAttempt.isEmpty() ? null : lastAttempt.get(0);
  }

  /** Returns advice for a failing or disabled endpoint, or null for a healthy one. */
  public String getAdvice() {
    String since =
        Times.formatExact(
            Optional.ofNullable(endpoint.health().failingSince()).orElse(endpoint.disabledSince()));
    return switch (endpoint.state()) {
      case ENABLED ->
          endpoint.health().failures() == 0
              ? null
              : "Failing since "
                  + since
                  + ". Its events wait and are retried. Show the tenant the last response.";
      case GONE ->
          "Disabled after a 410 Gone response, and failing since "
              + since
              + ". Enable it when the tenant wants its events again.";
      case GIVEN_UP ->
          "Failing since "
              + since
              + ", and therefore disabled. Note that time. When it works again, enable it and resend the events from that time.";
      case DISABLED, DELETED -> "It is disabled. Waiting events are sent when it is enabled.";
    };
  }

  public List<Delivery.State> getStates() {
    return List.of(Delivery.State.values());
  }

  /** Enables or disables the endpoint. Enabling also ends any backoff. */
  public String switchTo(boolean enabled) {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    try {
      auditedEndpoints.setEnabled(id, enabled, getReason(), ConsolePage.operatorName());
    } catch (ProblemException e) {
      return ConsolePage.showErrorHere(e, Map.of());
    }
    ConsolePage.showSuccess(
        enabled
            ? "The endpoint is enabled. Waiting events are sent now."
            : "The endpoint is disabled.");
    return ConsolePage.redirectTo("endpoint.xhtml?id=" + endpoint.id());
  }

  public String getId() {
    return id;
  }

  public void setId(String id) {
    this.id = id;
  }
}
