package org.example.notes;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

/** A JAX-RS interface in the style that OpenAPI generators produce. */
@Path("stamps")
public interface Stamps {

  @POST
  String stamp();
}
