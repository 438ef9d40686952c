package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.justonce.admin.AuditedRecords;
import org.justonce.admin.Reason;
import org.justonce.admin.ReleaseRecord;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.administration.IdempotencyRecords;
import org.justonce.idempotency.administration.IdempotencyRecords.Expiry;
import org.justonce.idempotency.administration.IdempotencyRecords.Release;
import org.justonce.idempotency.administration.RecordCursor;
import org.justonce.idempotency.administration.RecordFilter;
import org.justonce.idempotency.administration.StoredRecord;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.paging.PageRequest;
import org.justonce.platform.Problem;
import org.justonce.security.CurrentCaller;
import org.justonce.security.KeyScopes;
import org.justonce.security.Roles;

/** The idempotency records of all tenants: search, read, release a leased key, expire. */
@Path("/v1/admin/idempotency-records")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@DelegatingResource
public class AdminRecordResource {

  @Inject private IdempotencyRecords records;
  @Inject private AuditedRecords changes;
  @Inject private KeyScopes scopes;

  /** 200 with a page of records, the newest first; the Link header leads to the next page; 400. */
  @GET
  public Response list(
      @QueryParam("tenant") String tenant,
      @QueryParam("key") String key,
      @QueryParam("state") String state,
      @QueryParam("createdAfter") String createdAfter,
      @QueryParam("createdBefore") String createdBefore,
      @BeanParam PageRequest page) {
    RecordFilter filter =
        new RecordSearch(tenant, key, state, createdAfter, createdBefore).filter(scopes);
    RecordCursor after = page.after(RecordCursor::decode);
    return page.respond(
        limit -> records.list(filter, after, limit),
        RecordView::json,
        last -> last.cursor().encode());
  }

  /** 200 with the record, and the hash of its answer's body; 404. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id) {
    return RecordId.decode(id)
        .flatMap(records::find)
        .map(this::whole)
        .orElseGet(AdminRecordResource::notFound);
  }

  private Response whole(StoredRecord record) {
    return Response.ok(RecordView.json(record, records.bodyHash(record.id()).orElse(null))).build();
  }

  /** 200, also when no run holds the key; 404, 409, 422. */
  @POST
  @Path("{id}/release")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response release(@PathParam("id") String id, RequestDocument body) {
    ReleaseRecord command = ReleaseRecord.read(body);
    Optional<RecordId> name = RecordId.decode(id);
    Release outcome =
        name.map(known -> changes.release(known, command, CurrentCaller.name()))
            .orElse(Release.UNKNOWN);
    return switch (outcome) {
      case RELEASED, NOT_HELD -> done(outcome.name());
      case HELD_BY_ANOTHER -> held("Another request is using the key.");
      case UNKNOWN -> notFound();
    };
  }

  /** 200, also when it was expired before; 404, 409, 422. */
  @POST
  @Path("{id}/expiry")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response expire(@PathParam("id") String id, RequestDocument body) {
    Reason reason = Reason.read(body);
    Optional<RecordId> name = RecordId.decode(id);
    Expiry outcome =
        name.map(known -> changes.expire(known, reason, CurrentCaller.name()))
            .orElse(Expiry.UNKNOWN);
    return switch (outcome) {
      case EXPIRED, ALREADY_EXPIRED -> done(outcome.name());
      case RUNNING -> held("A request is using the key.");
      case UNKNOWN -> notFound();
    };
  }

  private static Response done(String outcome) {
    return Response.ok(JSON.createObjectBuilder().add("outcome", outcome).build()).build();
  }

  private static Response held(String detail) {
    return Problem.of(RecordProblem.RECORD_HELD, detail).toResponse();
  }

  private static Response notFound() {
    return Problem.of(RecordProblem.RECORD_NOT_FOUND, "No record has this id.").toResponse();
  }
}
