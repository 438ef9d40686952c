package org.example.bank;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.example.bank.Rejections.OverdrawnException;
import org.justonce.idempotency.Idempotent;

/** An idempotent REST resource that is a stateless EJB and runs a {@link Teller} action. */
@Path("teller/ejb")
@Stateless
public class EjbTellerResource {
  @Inject private Teller teller;

  @POST
  @Idempotent
  public Response perform(@QueryParam("action") Teller.Action action, String customer)
      throws OverdrawnException {
    return teller.perform(action, customer);
  }
}
