package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.admin.AuditedRedrives;
import org.justonce.admin.ConsumedQueues;
import org.justonce.admin.EventOrderId;
import org.justonce.admin.Reason;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.messaging.DeadLetters;
import org.justonce.messaging.Redrive;
import org.justonce.operations.DeadLetterResponses;
import org.justonce.paging.PageLimit;
import org.justonce.paging.PageRequest;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;
import org.justonce.text.NullableText;

/**
 * The dead letters of one destination, by default the queue of payment results: list, read, send
 * again.
 *
 * <p>A redrive touches another system, the broker, so its key is held by a lease: it never waits
 * for the broker with a connection or a lock of the database in hand. The broker commits before the
 * answer is recorded. Whoever is killed in between leaves no answer, and the retry, with the same
 * key or another, looks anew: it finds the message gone from the dead letters and says so, 200
 * {@code NOT_DEAD}, and sends nothing. So nothing is sent twice though the promise of a lease is
 * at-least-once; the record only spares a retry that milder answer.
 */
@Path("/v1/admin/dead-letters")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@DelegatingResource
public class AdminDeadLetterResource {

  @Inject private DeadLetters letters;
  @Inject private AuditedRedrives redrives;

  /** 200 with a page, what died first first; the Link header leads to the next page; 400, 503. */
  @GET
  public Response list(
      @QueryParam("queue") String queue,
      @QueryParam("messageId") String messageId,
      @BeanParam PageRequest page) {
    return responses(queue).list(messageId, page);
  }

  /** 200 with the dead letter and more of its text; 404, 503. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id, @QueryParam("queue") String queue) {
    return responses(queue).read(id);
  }

  /** 200 with what has become of it, also when it is no longer dead; 400, 404, 422, 503. */
  @POST
  @Path("{id}/redrive")
  @Idempotent(hold = Idempotent.Hold.LEASED)
  public Response redrive(
      @PathParam("id") String id, @QueryParam("queue") String queue, byte[] body) {
    String reason = Reason.readOptional(body);
    DeadLetterResponses responses = responses(queue);
    return responses.redrive(
        id, letter -> redrives.redrive(responses.from(), letter, reason, CurrentCaller.name()));
  }

  /** 200 with how many were sent again, and whether there were more; 400, 422, 503. */
  @POST
  @Path("redrive")
  @Idempotent(hold = Idempotent.Hold.LEASED)
  public Response redriveAll(
      @QueryParam("queue") String queue, @QueryParam("limit") String limit, byte[] body) {
    int most = PageLimit.read(limit);
    Redrive.OfMany done =
        redrives.redriveAll(
            ConsumedQueues.named(queue), most, Reason.readOptional(body), CurrentCaller.name());
    return Response.ok(
            JSON.createObjectBuilder()
                .add("redriven", done.redriven())
                .add("more", done.more())
                .build())
        .build();
  }

  private DeadLetterResponses responses(String queue) {
    return new DeadLetterResponses(
        letters,
        ConsumedQueues.named(queue),
        (letter, json) ->
            json.add("orderId", NullableText.of(EventOrderId.extract(letter.message().text()))));
  }
}
