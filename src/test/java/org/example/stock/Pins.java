package org.example.stock;

import jakarta.ejb.ApplicationException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import org.example.stock.Items.ComplaintException;

/** Rejects PINs by exceptions that are declared not to roll back, so that attempts are counted. */
@ApplicationScoped
@Transactional(
    dontRollbackOn = {
      Pins.WrongPinException.class,
      Pins.DeclinedException.class,
      ComplaintException.class
    })
public class Pins {

  /** What happens before the PIN is rejected. */
  public enum Attempt {
    READ,
    INSERT,
    UPDATE,
    DELETE,
    UPDATE_BY_QUERY,
    INSERT_BY_EJB, // The exception passes an EJB.
    INSERT_THEN_COMPLAIN, // Throws a checked exception instead, which is mapped to 422.
    INSERT_THEN_DECLINE // Throws a DeclinedException instead, which is mapped to 409.
  }

  /** Is mapped to its status. */
  @ApplicationException(rollback = false)
  public static class WrongPinException extends RuntimeException {
    public final int status;

    WrongPinException(int status) {
      this.status = status;
    }
  }

  /** Its author has not thought about the default of {@code rollback}. */
  @ApplicationException
  public static class DeclinedException extends RuntimeException {}

  @PersistenceContext(unitName = "stock")
  private EntityManager entityManager;

  @Inject private Instance<Warehouse> warehouse;

  public void reject(Attempt attempt, int status, String shelf, long itemId)
      throws ComplaintException {
    Item item = entityManager.find(Item.class, itemId);
    switch (attempt) {
      case READ -> {}
      case INSERT -> entityManager.persist(new Item(shelf, "attempt"));
      case UPDATE -> item.setSecret("attempt");
      case DELETE -> entityManager.remove(item);
      case UPDATE_BY_QUERY ->
          entityManager
              .createQuery("UPDATE Item i SET i.secret = 'attempt' WHERE i.id = :id")
              .setParameter("id", itemId)
              .executeUpdate();
      case INSERT_BY_EJB -> warehouse.get().addAndRejectPin(shelf, status);
      case INSERT_THEN_COMPLAIN -> {
        entityManager.persist(new Item(shelf, "attempt"));
        throw new ComplaintException();
      }
      case INSERT_THEN_DECLINE -> {
        entityManager.persist(new Item(shelf, "attempt"));
        throw new DeclinedException();
      }
    }
    throw new WrongPinException(status);
  }
}
