package org.example.stock.web;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.UUID;
import org.example.stock.Items;
import org.justonce.idempotency.Idempotent;

/** An idempotent REST resource that is also a stateless EJB. */
@Path("ejb/{shelf}")
@Stateless
public class EjbResource {

  @Inject private Items items;

  @POST
  @Path("new")
  @Idempotent
  public String add(@PathParam("shelf") String shelf) {
    return items.add(shelf, UUID.randomUUID().toString()).getName();
  }
}
