package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.example.stock.Finder;
import org.example.stock.Item;
import org.example.stock.Items;
import org.example.stock.Sign;
import org.example.stock.Signs;
import org.justonce.idempotency.Idempotent;

/** An idempotent operation that changes a {@link Sign} entity and starts no transaction itself. */
@Path("signs/{shelf}")
@RequestScoped
public class SignResource {

  @Inject private Signs signs;
  @Inject private Items items;
  @Inject private Finder itemStore;

  /** Loads the shelf's sign, and runs the space-separated steps in the request body. */
  @POST
  @Idempotent
  public void change(@PathParam("shelf") String shelf, String steps) {
    Sign sign = steps.startsWith("detached") ? signs.findInATransaction(shelf) : signs.find(shelf);
    for (String step : steps.split(" ", -1)) {
      switch (step) {
        case "detached", "managed" -> {}
        case "title" -> sign.setTitle("new");
        case "story" -> sign.setStory("new");
        case "title-from-story" -> sign.setTitle(sign.getStory());
        case "query" -> itemStore.count(shelf);
        case "bean" -> items.add(shelf, "added");
        case "persist" -> itemStore.persist(new Item(shelf, "added"));
        case "merge" -> signs.merge(sign);
        case "save" -> signs.mergeInATransaction(sign);
        default -> throw new IllegalArgumentException(step);
      }
    }
  }
}
