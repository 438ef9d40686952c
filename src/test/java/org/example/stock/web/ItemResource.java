package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.example.stock.Finder;
import org.example.stock.Item;
import org.example.stock.Items;
import org.justonce.idempotency.Idempotent;

/** Idempotent operations that call transactional services and start no transaction themselves. */
@Path("items/{shelf}")
@RequestScoped
public class ItemResource {

  @Inject private Clerk scriptRunner;
  @Inject private Items items;
  @Inject private Finder nonTransactionalStore;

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
  @Path("no-transaction")
  @Idempotent
  public String addAndLeaveTheTransaction(@PathParam("shelf") String shelf) {
    items.add(shelf, "never");
    return items.outsideAnyTransaction();
  }

  /** Inserts outside a transactional bean, relying on the idempotency filter's transaction. */
  @POST
  @Path("direct-insert")
  @Idempotent
  public void insertDirectly(@PathParam("shelf") String shelf) {
    nonTransactionalStore.persist(new Item(shelf, "before"));
    items.add(shelf, "between");
    nonTransactionalStore.persist(new Item(shelf, "after"));
  }

  /** Inserts in the idempotency filter's transaction, after a bean's entities were detached. */
  @POST
  @Path("late-insert")
  @Idempotent
  public void insertLate(@PathParam("shelf") String shelf) {
    items.add(shelf, "before").setSecret("changed");
    nonTransactionalStore.persist(new Item(shelf, "after"));
  }

  /** Updates outside a transactional bean, relying on the idempotency filter's transaction. */
  @POST
  @Path("direct-update")
  @Idempotent(keyRequired = true)
  public void renameDirectly(@QueryParam("first") long firstItemId) {
    nonTransactionalStore.find(firstItemId).setName("renamed");
  }
}
