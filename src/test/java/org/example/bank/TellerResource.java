package org.example.bank;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.config.ConfigProvider;
import org.example.bank.Rejections.OverdrawnException;
import org.example.bank.Rejections.WrongPinException;
import org.justonce.idempotency.Idempotent;

/** REST operations, one for each documented way to use {@code @Idempotent}. */
@Path("teller")
@Named("tellerResource")
@RequestScoped
public class TellerResource {
  private static final String DEPLOYMENT_NAME =
      ConfigProvider.getConfig().getValue("bank.archive", String.class);

  @Inject private Teller teller;
  @Inject private Accounts accounts;

  @POST
  @Path("optional")
  @Idempotent
  public Response withOptionalKey(@QueryParam("action") Teller.Action action, String customer)
      throws OverdrawnException {
    return teller.perform(action, customer);
  }

  @POST
  @Path("required")
  @Idempotent(keyRequired = true)
  public Response withRequiredKey(@QueryParam("action") Teller.Action action, String customer)
      throws OverdrawnException {
    return teller.perform(action, customer);
  }

  @POST
  @Path("transactional")
  @Idempotent
  @Transactional(dontRollbackOn = WrongPinException.class)
  public Response inATransaction(@QueryParam("action") Teller.Action action, String customer)
      throws OverdrawnException {
    return teller.perform(action, customer);
  }

  /** Books the opening of an account. A Faces page also calls this method directly. */
  @POST
  @Path("open")
  @Idempotent
  @Transactional
  public void open(String customer) {
    accounts.book(customer, "opened");
  }

  @GET
  public String deploymentName() {
    return DEPLOYMENT_NAME;
  }
}
