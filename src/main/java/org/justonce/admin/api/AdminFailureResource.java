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
import org.justonce.application.json.NullableText;
import org.justonce.application.paging.PageResponse;
import org.justonce.messaging.FailedMessage;
import org.justonce.messaging.MessageQueries;
import org.justonce.security.Roles;

/** Why messages and callbacks have failed that have not taken effect since, to be read only. */
@Path("/v1/admin/message-failures")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
public class AdminFailureResource {

  @Inject private MessageQueries messages;

  @Context private UriInfo uri;

  /** 200 with a page, what failed last first; the Link header leads to the next page; 400. */
  @GET
  public Response list(
      @QueryParam("consumer") String consumer,
      @QueryParam("messageId") String messageId,
      @QueryParam("failedAfter") String failedAfter,
      @QueryParam("failedBefore") String failedBefore,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after) {
    MessageSearch search =
        new MessageSearch("failed", consumer, messageId, failedAfter, failedBefore, limit, after);
    MessageSearch.Page page = search.read();
    return PageResponse.of(
        uri,
        messages.failed(page.filter(), page.after(), page.limit() + 1),
        page.limit(),
        AdminFailureResource::json,
        last -> last.cursor().encode());
  }

  private static JsonObject json(FailedMessage message) {
    return JSON.createObjectBuilder()
        .add("consumer", message.consumer())
        .add("messageId", message.messageId())
        .add(
            "bodySha256", NullableText.of(message.bodyHash().isEmpty() ? null : message.bodyHash()))
        .add("reason", message.reason())
        .add("deliveryCount", message.deliveryCount())
        .add("failedAt", message.failedAt().toString())
        .build();
  }
}
