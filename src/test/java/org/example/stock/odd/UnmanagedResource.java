package org.example.stock.odd;

import jakarta.enterprise.inject.Vetoed;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.justonce.idempotency.Idempotent;

/** A resource that is no CDI bean on any server, so that {@code @Transactional} has no effect. */
@Path("unmanaged")
@Vetoed
public class UnmanagedResource {

  @POST
  @Idempotent
  @Transactional
  public void save() {}
}
