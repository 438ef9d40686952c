package org.example.stock.odd;

import jakarta.enterprise.context.RequestScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.justonce.idempotency.Idempotent;

/** Idempotent operations that would not join the transaction of their key. */
@Path("previews")
@RequestScoped
@Idempotent
public class PreviewResource {

  @POST
  public void preview() {}

  @POST
  @Path("apart")
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void saveApart() {}
}
