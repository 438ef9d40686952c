package org.justonce.endpoint;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.justonce.application.TenantScope;
import org.justonce.application.paging.ListAnswer;
import org.justonce.application.paging.QueryParameter;
import org.justonce.application.paging.TextCursor;
import org.justonce.platform.Identifiers;
import org.justonce.platform.PageLimit;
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

  public Response endpoints(TenantScope tenant, UriInfo uri) {
    boolean troubled =
        Boolean.TRUE.equals(QueryParameter.truth("troubled", parameter(uri, "troubled")));
    return page(
        uri,
        (after, limit) -> queries.endpoints(tenant, troubled, after, limit),
        Endpoint::json,
        Endpoint::id);
  }

  public Response deliveries(Endpoint endpoint, UriInfo uri) {
    Delivery.State state =
        QueryParameter.name("state", parameter(uri, "state"), Delivery.State.class);
    String orderId = QueryParameter.text("orderId", parameter(uri, "orderId"));
    return page(
        uri,
        (after, limit) -> queries.deliveries(endpoint, state, orderId, after, limit),
        Delivery::json,
        Delivery::eventId);
  }

  public Response attempts(Endpoint endpoint, UriInfo uri) {
    String eventId = QueryParameter.text("eventId", parameter(uri, "eventId"));
    return page(
        uri,
        (after, limit) -> queries.attempts(endpoint, eventId, after, limit),
        Attempt::json,
        Attempt::id);
  }

  /** To an endpoint; null for all. */
  public Response resends(String endpointId, UriInfo uri) {
    return page(
        uri, (after, limit) -> queries.resends(endpointId, after, limit), Resend::json, Resend::id);
  }

  private static <V> Response page(
      UriInfo uri,
      BiFunction<String, Integer, List<V>> list,
      Function<V, JsonObject> json,
      Function<V, String> id) {
    int limit = PageLimit.read(parameter(uri, "limit"));
    String after =
        QueryParameter.cursor(
            parameter(uri, "after"),
            text -> TextCursor.decode(text).filter(Identifiers::isWellFormed));
    return ListAnswer.of(
        uri, list.apply(after, limit + 1), limit, json, last -> TextCursor.encode(id.apply(last)));
  }

  private static String parameter(UriInfo uri, String name) {
    return uri.getQueryParameters().getFirst(name);
  }
}
