package org.example.notes;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

/** A JAX-RS interface, as OpenAPI generators produce, that issues serial numbers ("stamps"). */
@Path("stamps")
public interface Stamps {

  @POST
  String stamp();
}
