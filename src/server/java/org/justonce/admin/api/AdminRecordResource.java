package org.justonce.admin.api;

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
import org.justonce.admin.AuditedRecords;
import org.justonce.admin.Reason;
import org.justonce.admin.ReleaseRecord;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.administration.RecordFilter;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.operations.RecordResponses;
import org.justonce.paging.PageRequest;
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

  @Inject private RecordResponses responses;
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
    return responses.list(filter, page);
  }

  /** 200 with the record, and the hash of its answer's body; 404. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id) {
    return responses.read(id);
  }

  /** 200, also when no run holds the key; 404, 409, 422. */
  @POST
  @Path("{id}/release")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response release(@PathParam("id") String id, RequestDocument body) {
    ReleaseRecord command = ReleaseRecord.read(body);
    return responses.release(id, known -> changes.release(known, command, CurrentCaller.name()));
  }

  /** 200, also when it was expired before; 404, 409, 422. */
  @POST
  @Path("{id}/expiry")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response expire(@PathParam("id") String id, RequestDocument body) {
    Reason reason = Reason.read(body);
    return responses.expire(id, known -> changes.expire(known, reason, CurrentCaller.name()));
  }
}
