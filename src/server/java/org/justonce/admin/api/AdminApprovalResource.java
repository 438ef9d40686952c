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
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.admin.Reason;
import org.justonce.admin.approval.Approval;
import org.justonce.admin.approval.ApprovalProblem;
import org.justonce.admin.approval.ApprovalStore;
import org.justonce.admin.approval.Approvals;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.paging.ListCursor;
import org.justonce.node.paging.TimeSlice;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.Problem;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** Lists, approves and rejects operator requests that need a second person's approval. */
@Path("/v1/admin/approvals")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@TenantChecked(TenantTable.APPROVAL)
@DelegatingResource
public class AdminApprovalResource {
  @Inject private ApprovalStore store;
  @Inject private Approvals approvals;

  /** Builds the 202 response to a command that awaits approval. */
  static Response approvalPending(Approval approval) {
    return Response.accepted(approval.json()).build();
  }

  /** Responds 200 with a page of approval requests, oldest first. Errors: 400. */
  @GET
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response list(@QueryParam("status") String status, @BeanParam PageRequest page) {
    Approval.Status wanted = QueryParameter.name("status", status, Approval.Status.class);
    return page.respond(
        limit ->
            store.page(
                CurrentCaller.scope(),
                wanted,
                TimeSlice.oldestFirst(page.after(ListCursor::decode)),
                limit),
        Approval::json,
        last -> last.cursor().encode());
  }

  /** Responds 200 with the approval request. Errors: 404. */
  @GET
  @Path("{id}")
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response read(@PathParam("id") String id) {
    return store
        .find(id)
        .map(found -> Response.ok(found.json()).build())
        .orElseGet(
            () ->
                Problem.of(ApprovalProblem.APPROVAL_NOT_FOUND, "There is no such request.")
                    .toResponse());
  }

  /** Approves the request. Responds 200, even for a repeat. Errors: 403, 404, 409. */
  @POST
  @Path("{id}/approval")
  @Idempotent
  @RolesAllowed({Roles.FINANCE, Roles.OPS})
  public Response approve(@PathParam("id") String id) {
    return toResponse(approvals.approve(id), Approval.Status.APPROVED);
  }

  /** Rejects the request. Responds 200, even for a repeat. Errors: 403, 404, 409, 422. */
  @POST
  @Path("{id}/rejection")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response reject(@PathParam("id") String id, RequestDocument body) {
    return toResponse(approvals.reject(id, Reason.read(body).reason()), Approval.Status.REJECTED);
  }

  private static Response toResponse(Approval approval, Approval.Status expectedStatus) {
    return approval.status() == expectedStatus
        ? Response.ok(approval.json()).build()
        : Problem.of(
                ApprovalProblem.APPROVAL_STATE_CONFLICT,
                "The request is "
                    + approval.status()
                    + (approval.note() == null ? "." : ": " + approval.note()))
            .toResponse();
  }
}
