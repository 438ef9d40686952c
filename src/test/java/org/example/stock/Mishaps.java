package org.example.stock;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.logging.Logger;
import org.justonce.platform.Database;

/** Injects a fault ("mishap") that silently keeps the current transaction from committing. */
@ApplicationScoped
public class Mishaps {

  /** The kind of fault. A CATCH fault makes a call fail and swallows the exception. */
  public enum Mishap {
    NONE,
    CATCH_FAILED_BEAN,
    CATCH_FAILED_QUERY,
    CATCH_FAILED_JDBC,
    MARK_FOR_ROLLBACK,
    VETO_COMMIT
  }

  @PersistenceContext(unitName = "stock")
  private EntityManager entityManager;

  @Resource private TransactionSynchronizationRegistry transactions;
  @Inject private Items items;
  @Inject private Database database;

  public void injectFault(Mishap fault) {
    try {
      switch (fault) {
        case NONE -> {}
        case CATCH_FAILED_BEAN -> items.addAndFail("none", UUID.randomUUID().toString());
        case CATCH_FAILED_QUERY -> entityManager.createNativeQuery("SELECT 1 / 0").getResultList();
        case CATCH_FAILED_JDBC -> {
          entityManager.flush();
          database.inspect(Mishaps::divideByZero);
        }
        case MARK_FOR_ROLLBACK -> transactions.setRollbackOnly();
        case VETO_COMMIT -> transactions.registerInterposedSynchronization(new Veto(transactions));
      }
    } catch (IllegalArgumentException | PersistenceException e) {
      Logger.getLogger("stock").fine("Going on after " + e);
    }
  }

  /** Makes PostgreSQL abort the transaction, without the application server noticing. */
  private static boolean divideByZero(Connection connection) {
    try (Statement statement = connection.createStatement()) {
      return statement.execute("SELECT 1 / 0");
    } catch (SQLException e) {
      return false;
    }
  }

  private record Veto(TransactionSynchronizationRegistry transactions) implements Synchronization {
    @Override
    public void beforeCompletion() {
      transactions.setRollbackOnly();
    }

    @Override
    public void afterCompletion(int status) {}
  }
}
