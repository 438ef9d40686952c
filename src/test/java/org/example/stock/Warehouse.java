package org.example.stock;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

/** An EJB that adds items by calling the CDI bean {@link Items}. */
@Stateless
public class Warehouse {

  @Inject private Items items;

  protected Items items() {
    return items;
  }

  /** Changes the item after the inner bean has returned, in the same transaction. */
  public Item add(String shelf, String name) {
    Item item = items().add(shelf, name);
    item.setSecret("stored");
    return item;
  }

  public void addAndRejectPin(String shelf, int status) {
    items().add(shelf, "attempt");
    throw new Pins.WrongPinException(status);
  }
}
