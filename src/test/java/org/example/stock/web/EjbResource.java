package org.example.stock.web;

import jakarta.ejb.Stateless;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptors;
import jakarta.interceptor.InvocationContext;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.example.stock.Item;
import org.example.stock.Items;
import org.justonce.idempotency.Idempotent;

/** An idempotent REST resource that is also a stateless EJB. */
@Path("ejb/{shelf}")
@Stateless
public class EjbResource {

  /** Calls an idempotent operation of the EJB as a plain Java method. */
  @Path("ejb-front/{shelf}")
  @RequestScoped
  public static class Front {
    @Inject private EjbResource ejb;

    @POST
    public void add(@PathParam("shelf") String shelf) {
      ejb.add(shelf);
    }
  }

  /** Changes the result in the operation's transaction, after CDI's interceptors have returned. */
  public static class Stamping {
    @AroundInvoke
    Object stamp(InvocationContext call) throws Exception {
      Item item = (Item) call.proceed();
      item.setSecret("stamped");
      return item;
    }
  }

  @Inject private Items items;
  @Inject private Clerk scriptRunner;

  @POST
  @Idempotent
  public Response runScript(
      @PathParam("shelf") String shelf, @QueryParam("first") long firstItemId, String script)
      throws Items.ComplaintException {
    return scriptRunner.runScript(script, shelf, firstItemId);
  }

  @POST
  @Path("pin")
  @Idempotent
  public Response checkPin(
      @PathParam("shelf") String shelf, @QueryParam("first") long firstItemId, String attempt)
      throws Items.ComplaintException {
    return scriptRunner.checkPin(attempt, shelf, firstItemId);
  }

  @POST
  @Path("stamped")
  @Idempotent
  @Interceptors(Stamping.class)
  @Produces(MediaType.APPLICATION_JSON)
  public Item addStamped(@PathParam("shelf") String shelf) {
    return items.add(shelf, "item-0");
  }

  @POST
  @Path("new")
  @Idempotent
  public String add(@PathParam("shelf") String shelf) {
    return items.add(shelf, UUID.randomUUID().toString()).getName();
  }
}
