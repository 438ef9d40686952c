package org.justonce.admin.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.admin.FailFastService;
import org.justonce.admin.SetFailFast;
import org.justonce.idempotency.FailFastSwitch;
import org.justonce.node.json.RequestDocument;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/**
 * The fail-fast switch. Setting it is idempotent by itself and takes no key: a switch that closes
 * the protected operations must not be behind itself.
 */
@Path("/v1/admin/fail-fast")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
public class AdminFailFastResource {

  @Inject private FailFastSwitch failFast;
  @Inject private FailFastService service;

  /** 200 with what is set, and what this node does. */
  @GET
  public Response read() {
    return Response.ok(FailFastView.json(failFast)).build();
  }

  /** 200 with what is set now; it holds here when the answer leaves; 422, 503. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  public Response set(RequestDocument body) {
    service.set(SetFailFast.read(body, CurrentCaller.name()));
    failFast.look();
    return read();
  }
}
