package org.example.stock.web;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.example.stock.Finder;
import org.example.stock.Item;
import org.example.stock.Items;
import org.justonce.idempotency.Idempotent;

/** Operations that begin and end their transactions themselves. */
@Path("manual/{shelf}")
@RequestScoped
@Idempotent
public class ManualResource {

  @Inject private Items items;
  @Inject private Finder itemStore;
  @Resource private UserTransaction transaction;

  @POST
  @Path("own-transaction")
  public void addInItsOwnTransaction(@PathParam("shelf") String shelf) throws Exception {
    transaction.begin();
    itemStore.persist(new Item(shelf, "own"));
    transaction.commit();
  }

  @POST
  @Path("any-transaction")
  public void addInAnyTransaction(@PathParam("shelf") String shelf) throws Exception {
    if (transaction.getStatus() == Status.STATUS_NO_TRANSACTION) {
      transaction.begin();
    }
    itemStore.persist(new Item(shelf, "any"));
    transaction.commit();
  }

  /** Joins an active transaction, and commits only a transaction that it began itself. */
  @POST
  @Path("joined-transaction")
  public void changeInAnyTransaction(@PathParam("shelf") String shelf) throws Exception {
    boolean ownsTransaction = transaction.getStatus() == Status.STATUS_NO_TRANSACTION;
    if (ownsTransaction) {
      transaction.begin();
    }
    items.add(shelf, "joined").setSecret("changed");
    if (ownsTransaction) {
      transaction.commit();
    }
  }
}
