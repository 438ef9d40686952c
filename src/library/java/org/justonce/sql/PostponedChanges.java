package org.justonce.sql;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.List;
import org.justonce.container.NodeSingleton;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/**
 * Collects SQL statements so that they can share a later database round trip of their transaction.
 * Statements that are still pending run just before the commit.
 *
 * <p>Transaction: mandatory, for all methods.
 */
@NodeSingleton
public class PostponedChanges {

  @Resource private TransactionSynchronizationRegistry transactions;
  @Inject private Database database;

  /** For the container. */
  public PostponedChanges() {}

  public PostponedChanges(TransactionSynchronizationRegistry transactions, Database database) {
    this.transactions = transactions;
    this.database = database;
  }

  /**
   * Enables postponing in this transaction. The caller will {@link #take} the statements later.
   *
   * @return whether statements will be postponed; false for an embedded database
   */
  public boolean expect() {
    if (!database.isRemote()) {
      return false;
    }
    if (pending() == null) {
      transactions.putResource(PendingStatements.class, new PendingStatements());
    }
    return true;
  }

  /** Whether statements are postponed in this transaction. */
  public boolean isExpected() {
    return pending() != null;
  }

  /**
   * Postpones the statements. They run at once if {@link #expect} was not called, or if the
   * database is embedded.
   *
   * @param changes statements whose rows the transaction does not read or change any more
   * @throws jakarta.persistence.PersistenceException when they run at once, and the database fails
   */
  public void postpone(List<SqlChange> changes) {
    PendingStatements pending = pending();
    if (pending == null) {
      run(changes);
    } else {
      pending.add(changes);
    }
  }

  /** Removes and returns the postponed statements. The caller runs them in this transaction. */
  public List<SqlChange> take() {
    PendingStatements pending = pending();
    return pending == null ? List.of() : pending.take();
  }

  /** Runs the postponed statements now; throws a {@code PersistenceException} on failure. */
  public void run() {
    run(take());
  }

  private void run(List<SqlChange> changes) {
    if (!changes.isEmpty()) {
      database.executeTogether(changes);
    }
  }

  private PendingStatements pending() {
    return (PendingStatements) transactions.getResource(PendingStatements.class);
  }

  private final class PendingStatements implements Synchronization {

    private final List<SqlChange> changes = new ArrayList<>();

    void add(List<SqlChange> more) {
      if (changes.isEmpty()) {
        transactions.registerInterposedSynchronization(this);
      }
      changes.addAll(more);
    }

    List<SqlChange> take() {
      List<SqlChange> taken = List.copyOf(changes);
      changes.clear();
      return taken;
    }

    @Override
    public void beforeCompletion() {
      run(take());
    }

    @Override
    public void afterCompletion(int status) {}
  }
}
