package org.justonce.admin.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.justonce.admin.AuditEntry;
import org.justonce.admin.AuditLog;
import org.justonce.application.paging.PageResponse;
import org.justonce.application.paging.QueryParameter;
import org.justonce.platform.Identifiers;
import org.justonce.platform.PageLimit;
import org.justonce.security.Roles;

/** What operators have done, to be read only. */
@Path("/v1/admin/audit")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
public class AdminAuditResource {

  @Inject private AuditLog log;

  @Context private UriInfo uri;

  /** 200 with a page of deeds, newest first; the Link header leads to the next page; 400. */
  @GET
  public Response list(
      @QueryParam("target") String target,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after) {
    int size = PageLimit.read(limit);
    String ofTarget = QueryParameter.text("target", target);
    String cursor =
        QueryParameter.cursor(after, text -> Optional.of(text).filter(Identifiers::isWellFormed));
    List<AuditEntry> found = log.page(ofTarget, cursor, size + 1);
    return PageResponse.of(uri, found, size, AuditEntry::json, AuditEntry::id);
  }
}
