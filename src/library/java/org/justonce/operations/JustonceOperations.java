package org.justonce.operations;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.justonce.idempotency.administration.IdempotencyRecords;
import org.justonce.idempotency.administration.RecordFilter;
import org.justonce.idempotency.administration.StoredRecord;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetters;
import org.justonce.messaging.EventParking;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.maintenance.MessageEntities;
import org.justonce.operations.Operator.Change;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/**
 * A REST resource by which operators see and mend waiting messages, keys and dead letters. It does
 * not exist until you give a subclass a path and a role:
 *
 * {@snippet :
 * @Path("ops") @RolesAllowed("ops")
 * public class Operations extends JustonceOperations {}
 * }
 *
 * <p>A caller without that role gets 403, and so does everybody if the annotation is missing. Each
 * {@code POST} takes {@code {"reason":"…"}}, and is logged with the caller's name.
 */
public abstract class JustonceOperations {

  /** For subclasses. */
  protected JustonceOperations() {}

  /** Returns the queues whose dead letters operators may see; none by default. */
  protected List<ConsumedQueue> queues() {
    return List.of();
  }

  /** Lists the outbox's messages and events, the newest first unless {@code order} is OLDEST. */
  @GET
  @Path("outbox-events")
  public Response listOutboxEvents(
      @Context SecurityContext caller,
      @QueryParam("state") String state,
      @QueryParam("stream") String stream,
      @QueryParam("type") String type,
      @QueryParam("order") String order,
      @BeanParam PageRequest page) {
    operator(caller);
    page.requireNoFiltersBut("state", "stream", "type", "order");
    return outbox()
        .list(bean(OutboxEvents.class)::list, new OutboxSearch(state, stream, type, order), page);
  }

  /** Shows one of them, without its body. */
  @GET
  @Path("outbox-events/{id}")
  public Response readOutboxEvent(@Context SecurityContext caller, @PathParam("id") String id) {
    operator(caller);
    return outbox().read(id);
  }

  /** Sends it now, even if it is parked or the broker has rejected it. */
  @POST
  @Path("outbox-events/{id}/retry")
  public Response retryOutboxEvent(
      @Context SecurityContext caller,
      @PathParam("id") String id,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) String type,
      byte[] body) {
    Change change = operator(caller).change(type, body);
    return outbox().retry(id, _ -> change.logged("retry", id, bean(EventParking.class).retry(id)));
  }

  /** Holds it back until it is retried, and with it the later ones of its stream. */
  @POST
  @Path("outbox-events/{id}/park")
  public Response parkOutboxEvent(
      @Context SecurityContext caller,
      @PathParam("id") String id,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) String type,
      byte[] body) {
    Change change = operator(caller).change(type, body);
    return outbox().park(id, _ -> change.logged("park", id, bean(EventParking.class).park(id)));
  }

  /** Gives it up, so that the later ones of its stream are sent. */
  @POST
  @Path("outbox-events/{id}/discard")
  public Response discardOutboxEvent(
      @Context SecurityContext caller,
      @PathParam("id") String id,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) String type,
      byte[] body) {
    Change change = operator(caller).change(type, body);
    return outbox()
        .discard(id, _ -> change.logged("discard", id, bean(EventParking.class).discard(id)));
  }

  /** Lists the records of keys. A search for a key without its tenant reads the whole table. */
  @GET
  @Path("idempotency-records")
  public Response listRecords(
      @Context SecurityContext caller,
      @QueryParam("tenant") String tenant,
      @QueryParam("key") String key,
      @QueryParam("state") String state,
      @BeanParam PageRequest page) {
    operator(caller);
    page.requireNoFiltersBut("tenant", "key", "state");
    String ofTenant = QueryParameter.text("tenant", tenant);
    RecordFilter filter =
        new RecordFilter(
            ofTenant == null ? null : List.of(ofTenant),
            QueryParameter.text("key", key),
            QueryParameter.name("state", state, StoredRecord.State.class),
            null,
            null);
    return bean(RecordResponses.class).list(filter, page);
  }

  /** Shows one of them, without its stored response or result. */
  @GET
  @Path("idempotency-records/{id}")
  public Response readRecord(@Context SecurityContext caller, @PathParam("id") String id) {
    operator(caller);
    return bean(RecordResponses.class).read(id);
  }

  /** Frees the key, so that the next request or call with it takes effect again. */
  @POST
  @Path("idempotency-records/{id}/expiry")
  public Response expireRecord(
      @Context SecurityContext caller,
      @PathParam("id") String id,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) String type,
      byte[] body) {
    Change change = operator(caller).change(type, body);
    IdempotencyRecords records = bean(IdempotencyRecords.class);
    return bean(RecordResponses.class)
        .expire(id, key -> change.logged("expire", key.toString(), records.expire(key)));
  }

  /**
   * Lists a queue's dead letters, in the broker's order.
   *
   * @param queue the consumer of one of {@link #queues}; optional if there is only one
   */
  @GET
  @Path("dead-letters")
  public Response listDeadLetters(
      @Context SecurityContext caller,
      @QueryParam("queue") String queue,
      @QueryParam("messageId") String messageId,
      @BeanParam PageRequest page) {
    operator(caller);
    page.requireNoFiltersBut("queue", "messageId");
    return deadLetters(queue).list(messageId, page);
  }

  /** Shows one of them, with up to 65,536 characters of its text. */
  @GET
  @Path("dead-letters/{id}")
  public Response readDeadLetter(
      @Context SecurityContext caller,
      @PathParam("id") String id,
      @QueryParam("queue") String queue) {
    operator(caller);
    return deadLetters(queue).read(id);
  }

  /** Sends it to its queue again. */
  @POST
  @Path("dead-letters/{id}/redrive")
  public Response redriveDeadLetter(
      @Context SecurityContext caller,
      @PathParam("id") String id,
      @QueryParam("queue") String queue,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) String type,
      byte[] body) {
    Change change = operator(caller).change(type, body);
    DeadLetterResponses dead = deadLetters(queue);
    return dead.redrive(
        id,
        letter ->
            change.logged("redrive", letter.name(), dead.letters().redrive(dead.from(), letter)));
  }

  /** Deletes it at the broker. */
  @POST
  @Path("dead-letters/{id}/discard")
  public Response discardDeadLetter(
      @Context SecurityContext caller,
      @PathParam("id") String id,
      @QueryParam("queue") String queue,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) String type,
      byte[] body) {
    Change change = operator(caller).change(type, body);
    DeadLetterResponses dead = deadLetters(queue);
    return dead.discard(
        id,
        letter ->
            change.logged(
                "discard the dead letter",
                letter.message().id().name(),
                dead.letters().discard(dead.from(), letter)));
  }

  private Operator operator(SecurityContext caller) {
    return Operator.of(caller, getClass());
  }

  private static OutboxResponses outbox() {
    if (!bean(MessageEntities.class).areInUse()) {
      throw new ProblemException(CommonProblem.NOT_FOUND, "This application has no outbox.");
    }
    return bean(OutboxResponses.class);
  }

  private DeadLetterResponses deadLetters(String consumer) {
    List<ConsumedQueue> all = queues();
    if (all.isEmpty()) {
      throw new ProblemException(
          CommonProblem.NOT_FOUND, "This resource's class names no queues in its method queues().");
    }
    ConsumedQueue from =
        all.stream()
            .filter(queue -> consumer == null ? all.size() == 1 : queue.consumer().equals(consumer))
            .findFirst()
            .orElseThrow(
                () ->
                    QueryParameter.invalid(
                        "'queue' must be one of %s."
                            .formatted(all.stream().map(ConsumedQueue::consumer).toList())));
    return new DeadLetterResponses(bean(DeadLetters.class), from, (_, _) -> {});
  }

  /** Nothing is injected, so the subclass need not be a CDI bean, and the server may lack JMS. */
  private static <T> T bean(Class<T> type) {
    return CDI.current().select(type).get();
  }
}
