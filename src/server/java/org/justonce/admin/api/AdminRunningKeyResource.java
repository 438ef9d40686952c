package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.idempotency.administration.IdempotencyRecords;
import org.justonce.idempotency.claim.RunningKey;
import org.justonce.node.NodeName;
import org.justonce.security.Roles;

/**
 * The keys whose operations run on the node that answers, to be read only: one that is held in a
 * transaction is free as soon as that ends, and no record tells of it before.
 */
@Path("/v1/admin/running-keys")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
public class AdminRunningKeyResource {

  @Inject private IdempotencyRecords records;
  @Inject private NodeName node;

  /** 200 with the node's name and all of its running keys, the longest first. */
  @GET
  public Response list() {
    var items = JSON.createArrayBuilder();
    records.running().forEach(key -> items.add(json(key)));
    return Response.ok(
            JSON.createObjectBuilder().add("node", node.text()).add("items", items).build())
        .build();
  }

  private static JsonObject json(RunningKey key) {
    return JSON.createObjectBuilder()
        .add("tenant", key.tenant())
        .add("key", key.key())
        .add("hold", key.leased() ? "LEASED" : "TRANSACTION")
        .add("elapsedMs", key.elapsed().toMillis())
        .build();
  }
}
