package org.example.notes;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

/** An API as a generator makes it. */
@Path("stamps")
public interface Stamps {

  @POST
  String stamp();
}
