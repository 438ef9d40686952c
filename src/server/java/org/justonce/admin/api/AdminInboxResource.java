package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.messaging.MessageCursor;
import org.justonce.messaging.MessageFilter;
import org.justonce.messaging.MessageQueries;
import org.justonce.messaging.TakenMessage;
import org.justonce.node.paging.TimeParameter;
import org.justonce.node.paging.TimeRange;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.security.Roles;

/** The messages and callbacks that have taken effect, to be read only. */
@Path("/v1/admin/inbox-entries")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
public class AdminInboxResource {

  @Inject private MessageQueries messages;

  /** 200 with a page, the newest first; the Link header leads to the next page; 400. */
  @GET
  public Response list(
      @QueryParam("consumer") String consumer,
      @QueryParam("messageId") String messageId,
      @QueryParam("receivedAfter") String receivedAfter,
      @QueryParam("receivedBefore") String receivedBefore,
      @BeanParam PageRequest page) {
    TimeRange period = TimeParameter.between("received", receivedAfter, receivedBefore);
    MessageFilter filter =
        new MessageFilter(
            QueryParameter.text("consumer", consumer),
            QueryParameter.text("messageId", messageId),
            period.after(),
            period.before());
    MessageCursor after = page.after(MessageCursor::decode);
    return page.respond(
        limit -> messages.taken(filter, after, limit),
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
