package org.justonce.admin.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.admin.AuditEntry;
import org.justonce.admin.AuditLog;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.security.Roles;

/** What operators have done, to be read only. */
@Path("/v1/admin/audit")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
public class AdminAuditResource {

  @Inject private AuditLog log;

  /** 200 with a page of deeds, newest first; the Link header leads to the next page; 400. */
  @GET
  public Response list(@QueryParam("target") String target, @BeanParam PageRequest page) {
    return page.respond(
        limit ->
            log.page(
                QueryParameter.text("target", target), page.after(QueryParameter::idCursor), limit),
        AuditEntry::json,
        AuditEntry::id);
  }
}
