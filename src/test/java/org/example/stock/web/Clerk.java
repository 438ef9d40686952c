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
import org.example.stock.Pins;
import org.example.stock.Warehouse;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** Runs a test's {@link Script} of steps in the transaction of its caller. */
@ApplicationScoped
public class Clerk {

  @Inject private Items items;
  @Inject private Instance<Warehouse> warehouse;
  @Inject private Instance<AuditedWarehouse> auditedWarehouse;
  @Inject private Finder itemStore;
  @Inject private Pins pins;
  @Inject private Event<Journal.Seen> seenEvent;

  /**
   * Runs the script on a shelf that already holds two items, named "taken" and "first".
   *
   * @param firstItemId the id of the item named "first"
   */
  public Response runScript(String scriptText, String shelf, long firstItemId)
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
          itemStore.flush(); // A new item has no id before that.
          item = items.rename(item.getId(), name);
        }
        case READ -> item = items.read(firstItemId);
        case FIND -> item = itemStore.find(firstItemId);
        case COUNT -> notes.append(' ').append(itemStore.count(shelf));
        case HIDE_SECRET -> item.setSecret(null);
        case SAVE -> item = items.save(item);
        case ANNOUNCE -> seenEvent.fire(new Journal.Seen(shelf, name));
        case CATCH_CHECKED -> notes.append(failureOf(() -> items.addAndThrowChecked(shelf, name)));
        case CATCH_UNCHECKED -> notes.append(failureOf(() -> items.addAndFail(shelf, name)));
        case TRANSLATE_UNCHECKED ->
            throw new ProblemException(
                CommonProblem.MALFORMED_REQUEST, failureOf(() -> items.addAndFail(shelf, name)));
        case CATCH_DUPLICATE -> {
          if (!failureOf(() -> addAndFlush(shelf, "taken")).isEmpty()) {
            return Response.status(409).build();
          }
        }
      }
    }
    return respondOrThrow(script.ending(), shelf, item, notes.toString());
  }

  private void addAndFlush(String shelf, String name) {
    items.add(shelf, name);
    itemStore.flush();
  }

  /**
   * Has a PIN rejected.
   *
   * @param text a {@link Pins.Attempt}, the status, and "caught" to return it instead of throwing
   */
  public Response checkPin(String text, String shelf, long firstItemId) throws ComplaintException {
    String[] words = text.split(" ", -1);
    int status = Integer.parseInt(words[1]);
    try {
      pins.reject(Pins.Attempt.valueOf(words[0]), status, shelf, firstItemId);
    } catch (Pins.WrongPinException e) {
      if (!text.endsWith("caught")) {
        throw e;
      }
    }
    return Response.status(status).build();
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
      case RETURN_403 -> Response.status(403).build();
      case RETURN_204 -> Response.noContent().build();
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
