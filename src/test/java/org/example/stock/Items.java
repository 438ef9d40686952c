package org.example.stock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** A transactional CDI service that reads and changes items. */
@ApplicationScoped
@Transactional
public class Items {

  /** A checked exception, which does not roll the transaction back. */
  public static class ComplaintException extends Exception {}

  @PersistenceContext(unitName = "stock")
  private EntityManager entityManager;

  @Inject private Event<Journal.Added> addedEvent;

  public Item add(String shelf, String name) {
    Item item = new Item(shelf, name);
    entityManager.persist(item);
    return item;
  }

  public Item addAndFireEvent(String shelf, String name) {
    Item item = add(shelf, name);
    addedEvent.fire(new Journal.Added(shelf, name, item));
    return item;
  }

  public void addAndThrowChecked(String shelf, String name) throws ComplaintException {
    add(shelf, name);
    throw new ComplaintException();
  }

  public void addAndFail(String shelf, String name) {
    add(shelf, name);
    throw new IllegalArgumentException("No room for " + name);
  }

  public void addAndThrowError(String shelf, String name) {
    add(shelf, name);
    throw new NoClassDefFoundError("org/example/Missing for " + shelf);
  }

  public Item read(long id) {
    return entityManager.find(Item.class, id);
  }

  public Item rename(long id, String name) {
    Item item = read(id);
    item.setName(name);
    return item;
  }

  public Item save(Item item) {
    return entityManager.merge(item);
  }
}
