package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.accounting.journal.JournalQueries;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.admin.AuditedRecoveries;
import org.justonce.admin.Reason;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Problem;
import org.justonce.recovery.Recoveries;
import org.justonce.recovery.Recovery;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** Lists and closes recoveries: database restores and failovers that may have lost commits. */
@Path("/v1/admin/recoveries")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@DelegatingResource
public class AdminRecoveryResource {
  @Inject private Recoveries recoveries;
  @Inject private AuditedRecoveries auditedRecoveries;
  @Inject private JournalQueries journal;

  /** Responds 200 with the unchecked recoveries first, followed by the newest checked ones. */
  @GET
  public Response list() {
    JsonArrayBuilder items = JSON.createArrayBuilder();
    recoveries.list().forEach(recovery -> items.add(json(recovery)));
    return Response.ok(JSON.createObjectBuilder().add("items", items).build()).build();
  }

  /** Marks a recovery as checked for lost data. Responds 200, even if repeated; else 404, 422. */
  @POST
  @Path("{id}/check")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response check(@PathParam("id") String id, RequestDocument body) {
    return auditedRecoveries
        .markChecked(id, Reason.read(body), CurrentCaller.name())
        .map(recovery -> Response.ok(json(recovery)).build())
        .orElseGet(
            () -> Problem.of(CommonProblem.NOT_FOUND, "No recovery has this id.").toResponse());
  }

  private JsonObject json(Recovery recovery) {
    ReportPeriod days = journal.daysToExportAgain(recovery);
    return JSON.createObjectBuilder(recovery.json())
        .add("journalFrom", days.from().toString())
        .add("journalTo", days.to().toString())
        .build();
  }
}
