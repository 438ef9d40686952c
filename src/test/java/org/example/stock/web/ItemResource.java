package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.example.stock.Items;
import org.example.stock.Pins;
import org.justonce.idempotency.Idempotent;

/** Idempotent operations that call transactional services. */
@Path("items/{shelf}")
@RequestScoped
@Transactional
public class ItemResource {

  @Inject private Clerk scriptRunner;
  @Inject private Items items;

  /** Runs the test steps ({@link Script}) in the request body, starting on the given item. */
  @POST
  @Idempotent
  public Response runScript(
      @PathParam("shelf") String shelf, @QueryParam("first") long firstItemId, String script)
      throws Items.ComplaintException {
    return scriptRunner.runScript(script, shelf, firstItemId);
  }

  @POST
  @Path("key-required")
  @Idempotent(keyRequired = true)
  public Response runScriptWithRequiredKey(
      @PathParam("shelf") String shelf, @QueryParam("first") long firstItemId, String script)
      throws Items.ComplaintException {
    return scriptRunner.runScript(script, shelf, firstItemId);
  }

  /** Adds an item under a new name each time that it runs. */
  @POST
  @Path("new")
  @Idempotent
  public String add(@PathParam("shelf") String shelf) {
    return items.add(shelf, UUID.randomUUID().toString()).getName();
  }

  @POST
  @Path("form")
  @Idempotent
  public String addByForm(@PathParam("shelf") String shelf, @Context HttpServletRequest request) {
    return items.add(shelf, request.getParameter("name")).getName();
  }

  @POST
  @Path("pin")
  @Idempotent
  @Transactional(dontRollbackOn = {Pins.WrongPinException.class, Items.ComplaintException.class})
  public Response checkPin(
      @PathParam("shelf") String shelf, @QueryParam("first") long firstItemId, String attempt)
      throws Items.ComplaintException {
    return scriptRunner.checkPin(attempt, shelf, firstItemId);
  }
}
