package org.example.stock.web;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.RedirectionException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.logging.Logger;
import org.example.stock.AuditedWarehouse;
import org.example.stock.Finder;
import org.example.stock.Item;
import org.example.stock.Items;
import org.example.stock.Items.ComplaintException;
import org.example.stock.Journal;
import org.example.stock.Warehouse;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** Runs a test's {@link Script} of steps for a REST operation. It starts no transaction itself. */
@ApplicationScoped
public class Clerk {

  @Inject private Items items;
  @Inject private Instance<Warehouse> warehouse;
  @Inject private Instance<AuditedWarehouse> auditedWarehouse;
  @Inject private Finder itemStore;
  @Inject private Event<Journal.Seen> seenEvent;

  /**
   * Runs the script on a shelf that already holds two items, named "taken" and "first".
   *
   * @param firstItemId the id of the item named "first"
   */
  public Response runScript(String scriptText, String shelf, long firstItemId)
      throws ComplaintException {
    return runScript(scriptText, shelf, firstItemId, () -> {});
  }

  /** Runs the script in the caller's transaction, where a new item has no id until a flush. */
  public Response runScriptInTransaction(String scriptText, String shelf, long firstItemId)
      throws ComplaintException {
    return runScript(scriptText, shelf, firstItemId, itemStore::flush);
  }

  private Response runScript(String scriptText, String shelf, long firstItemId, Runnable assignIds)
      throws ComplaintException {
    Script script = Script.valueOf(scriptText);
    Item item = Item.copyOf(firstItemId, shelf, "first");
    StringBuilder notes = new StringBuilder("notes");
    for (int i = 0; i < script.steps().size(); i++) {
      String name = "item-" + i;
      switch (script.steps().get(i)) {
        case ADD -> item = items.add(shelf, name);
        case ADD_BY_EJB -> item = warehouse.get().add(shelf, name);
        case ADD_BY_AUDITED_EJB -> item = auditedWarehouse.get().add(shelf, name);
        case ADD_AND_ANNOUNCE -> item = items.addAndFireEvent(shelf, name);
        case RENAME -> {
          assignIds.run();
          item = items.rename(item.getId(), name);
        }
        case READ -> item = items.read(firstItemId);
        case FIND_WITHOUT_TRANSACTION -> item = itemStore.find(firstItemId);
        case COUNT_WITHOUT_TRANSACTION -> notes.append(' ').append(itemStore.count(shelf));
        case HIDE_SECRET -> item.setSecret(null);
        case SAVE -> item = items.save(item);
        case ANNOUNCE -> seenEvent.fire(new Journal.Seen(shelf, name));
        case CATCH_CHECKED -> notes.append(failureOf(() -> items.addAndThrowChecked(shelf, name)));
        case CATCH_UNCHECKED -> notes.append(failureOf(() -> items.addAndFail(shelf, name)));
        case TRANSLATE_UNCHECKED ->
            throw new ProblemException(
                CommonProblem.MALFORMED_REQUEST, failureOf(() -> items.addAndFail(shelf, name)));
        case CATCH_DUPLICATE -> {
          if (!failureOf(() -> items.add(shelf, "taken")).isEmpty()) {
            return Response.status(409).build();
          }
        }
      }
    }
    return respondOrThrow(script.ending(), shelf, item, notes.toString());
  }

  private interface Work {
    void run() throws ComplaintException;
  }

  private static String failureOf(Work work) {
    try {
      work.run();
      return "";
    } catch (Exception e) {
      return " " + e.getClass().getSimpleName();
    }
  }

  private Response respondOrThrow(Script.Ending ending, String shelf, Item item, String notes)
      throws ComplaintException {
    URI location = URI.create("/items/" + item.getId());
    return switch (ending) {
      case CREATED ->
          Response.created(location)
              .tag(String.valueOf(item.getVersion()))
              .header("Notes", notes)
              .type(MediaType.APPLICATION_JSON)
              .entity(item)
              .build();
      case RETURN_402 -> Response.status(402).type(MediaType.TEXT_PLAIN).entity(notes).build();
      case THROW_303 -> throw new RedirectionException(303, location);
      case THROW_400 -> throw new BadRequestException(Response.status(400).entity("bad").build());
      case THROW_MAPPED -> throw new Mappers.SoldOutException();
      case THROW_CHECKED -> throw new ComplaintException();
      case THROW_ERROR -> throw new NoClassDefFoundError("org/example/Missing");
      case THROW_MAPPED_ERROR -> throw new Mappers.BrokenScaleError();
      case THROW_ERROR_IN_BEAN -> {
        items.addAndThrowError(shelf, "half");
        yield Response.created(location).build();
      }
      case CATCH_ERROR_OF_BEAN -> {
        try {
          items.addAndThrowError(shelf, "half");
        } catch (LinkageError | RuntimeException e) {
          Logger.getLogger("stock").fine("Going on after " + e);
        }
        yield Response.created(location).build();
      }
    };
  }
}
