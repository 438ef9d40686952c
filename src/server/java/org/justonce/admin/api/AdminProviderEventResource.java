package org.justonce.admin.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.node.paging.ListCursor;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.Problem;
import org.justonce.provider.ProviderEvent;
import org.justonce.provider.ProviderEventStore;
import org.justonce.provider.inbound.WebhookProblem;
import org.justonce.security.Roles;

/** Lists the provider webhooks that were ignored or rejected. */
@Path("/v1/admin/provider-events")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
public class AdminProviderEventResource {

  @Inject private ProviderEventStore events;

  /** Responds 200 with a page of events, most recently received first. Errors: 400. */
  @GET
  public Response list(@QueryParam("provider") String provider, @BeanParam PageRequest page) {
    return page.respond(
        limit ->
            events.list(
                QueryParameter.text("provider", provider),
                null,
                page.after(ListCursor::decode),
                limit),
        ProviderEvent::json,
        last -> last.cursor().encode());
  }

  /** Responds 200 with the event and its body. Errors: 404. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id) {
    return events
        .find(id)
        .map(found -> Response.ok(found.jsonWithBody()).build())
        .orElseGet(
            () ->
                Problem.of(
                        WebhookProblem.PROVIDER_EVENT_NOT_FOUND,
                        "No event of a provider has this id.")
                    .toResponse());
  }
}
