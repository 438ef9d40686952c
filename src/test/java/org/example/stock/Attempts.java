package org.example.stock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Counts a wrong PIN in its caller's transaction, in each way that an application can write. */
@ApplicationScoped
public class Attempts {

  /** Each way that writes adds an item, or raises the version of the first one. */
  public enum Way {
    NOTHING,
    READ,
    LOCK,
    PERSIST,
    PERSIST_AND_FLUSH,
    CHANGE,
    JPQL,
    SQL,
    JDBC,
    AFTER_SUCCESS // An observer writes after the commit.
  }

  @PersistenceContext(unitName = "stock")
  private EntityManager entityManager;

  @Inject private Event<Journal.Added> addedEvent;

  public void count(Way way, String shelf, long itemId) {
    String name = UUID.randomUUID().toString();
    switch (way) {
      case NOTHING -> {}
      case READ -> entityManager.find(Item.class, itemId);
      case LOCK -> entityManager.find(Item.class, itemId, LockModeType.PESSIMISTIC_WRITE);
      case PERSIST -> entityManager.persist(new Item(shelf, name));
      case PERSIST_AND_FLUSH -> {
        entityManager.persist(new Item(shelf, name));
        entityManager.flush();
        entityManager.clear();
      }
      case CHANGE -> entityManager.find(Item.class, itemId).setSecret(name);
      case JPQL ->
          entityManager
              .createQuery("UPDATE Item i SET i.version = i.version + 1 WHERE i.id = :id")
              .setParameter("id", itemId)
              .executeUpdate();
      case SQL ->
          entityManager
              .createNativeQuery("UPDATE item SET version = version + 1 WHERE id = ?")
              .setParameter(1, itemId)
              .executeUpdate();
      case JDBC -> countByJdbc(itemId);
      case AFTER_SUCCESS -> addedEvent.fire(new Journal.Added(shelf, name, null));
    }
  }

  private static void countByJdbc(long itemId) {
    try (Connection connection = InitialContext.<DataSource>doLookup("jdbc/stock").getConnection();
        PreparedStatement update =
            connection.prepareStatement("UPDATE item SET version = version + 1 WHERE id = ?")) {
      update.setLong(1, itemId);
      update.executeUpdate();
    } catch (NamingException | SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
