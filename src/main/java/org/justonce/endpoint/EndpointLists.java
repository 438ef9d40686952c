package org.justonce.endpoint;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import org.justonce.application.TenantScope;
import org.justonce.application.paging.QueryParameter;
import org.justonce.platform.ProblemException;

/**
 * The lists of endpoints as the API answers them, to tenants and to operators: 200 with a page and
 * a Link header to the next.
 *
 * <p>Each throws {@link ProblemException} 400 {@code invalid-parameter}.
 */
@RequestScoped
public class EndpointLists {

  @Inject private EndpointQueries queries;

  public Response endpoints(TenantScope tenant, String troubled, PageQuery page) {
    boolean isTroubled = Boolean.TRUE.equals(QueryParameter.truth("troubled", troubled));
    return page.respond(
        (after, limit) -> queries.endpoints(tenant, isTroubled, after, limit),
        Endpoint::json,
        Endpoint::id);
  }

  public Response deliveries(Endpoint endpoint, String state, String orderId, PageQuery page) {
    Delivery.State inState = QueryParameter.name("state", state, Delivery.State.class);
    String ofOrder = QueryParameter.text("orderId", orderId);
    return page.respond(
        (after, limit) -> queries.deliveries(endpoint, inState, ofOrder, after, limit),
        Delivery::json,
        Delivery::eventId);
  }

  public Response attempts(Endpoint endpoint, String eventId, PageQuery page) {
    String ofEvent = QueryParameter.text("eventId", eventId);
    return page.respond(
        (after, limit) -> queries.attempts(endpoint, ofEvent, after, limit),
        Attempt::json,
        Attempt::id);
  }

  /** To an endpoint; null for all. */
  public Response resends(String endpointId, PageQuery page) {
    return page.respond(
        (after, limit) -> queries.resends(endpointId, after, limit), Resend::json, Resend::id);
  }
}
