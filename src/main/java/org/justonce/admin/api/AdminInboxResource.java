package org.justonce.admin.api;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import org.justonce.application.paging.PageResponse;
import org.justonce.messaging.MessageQueries;
import org.justonce.messaging.TakenMessage;
import org.justonce.security.Roles;

/** The messages and callbacks that have taken effect, to be read only. */
@Path("/v1/admin/inbox-entries")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
public class AdminInboxResource {

  @Inject private MessageQueries messages;

  @Context private UriInfo uri;

  /** 200 with a page, the newest first; the Link header leads to the next page; 400. */
  @GET
  public Response list(
      @QueryParam("consumer") String consumer,
      @QueryParam("messageId") String messageId,
      @QueryParam("receivedAfter") String receivedAfter,
      @QueryParam("receivedBefore") String receivedBefore,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after) {
    MessageSearch search =
        new MessageSearch(
            "received", consumer, messageId, receivedAfter, receivedBefore, limit, after);
    MessageSearch.Page page = search.read();
    return PageResponse.of(
        uri,
        messages.taken(page.filter(), page.after(), page.limit() + 1),
        page.limit(),
        AdminInboxResource::json,
        last -> last.cursor().encode());
  }

  private static JsonObject json(TakenMessage message) {
    return JSON.createObjectBuilder()
        .add("consumer", message.consumer())
        .add("messageId", message.messageId())
        .add("bodySha256", message.bodyHash())
        .add("receivedAt", message.receivedAt().toString())
        .build();
  }
}
