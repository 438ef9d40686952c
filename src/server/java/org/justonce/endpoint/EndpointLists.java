package org.justonce.endpoint;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import org.justonce.business.TenantScope;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.ProblemException;

/**
 * Builds the list responses about webhook endpoints, for both the tenant API and the admin API: 200
 * with one page, and a Link header to the next page.
 *
 * <p>Each method throws {@link ProblemException} 400 for an invalid parameter.
 */
@RequestScoped
public class EndpointLists {

  @Inject private EndpointQueries queries;

  public Response endpoints(TenantScope tenant, String troubled, PageQuery page) {
    Boolean isTroubled = QueryParameter.truth("troubled", troubled);
    return page.respond(
        (after, limit) -> queries.endpoints(tenant, isTroubled, after, limit),
        Endpoint::json,
        Endpoint::id);
  }

  public Response deliveries(Endpoint endpoint, String state, String orderId, PageQuery page) {
    Delivery.State stateFilter = QueryParameter.name("state", state, Delivery.State.class);
    String orderFilter = QueryParameter.text("orderId", orderId);
    return page.respond(
        (after, limit) -> queries.deliveries(endpoint, stateFilter, orderFilter, after, limit),
        Delivery::json,
        Delivery::eventId);
  }

  public Response attempts(Endpoint endpoint, String eventId, PageQuery page) {
    String eventFilter = QueryParameter.text("eventId", eventId);
    return page.respond(
        (after, limit) -> queries.attempts(endpoint, eventFilter, after, limit),
        Attempt::json,
        Attempt::id);
  }

  /** Lists the resends to one endpoint, or all resends if the id is null. */
  public Response resends(String endpointId, PageQuery page) {
    return page.respond(
        (after, limit) -> queries.resends(endpointId, after, limit), Resend::json, Resend::id);
  }
}
