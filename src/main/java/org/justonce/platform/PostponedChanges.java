package org.justonce.platform;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.List;

/**
 * Statements that wait for a later round trip of their transaction, and so need none of their own.
 * They commit with the transaction in any case: what nobody has taken runs before the commit.
 *
 * <p>Transaction: mandatory, for all methods.
 */
@NodeSingleton
public class PostponedChanges {

  @Resource private TransactionSynchronizationRegistry transactions;
  @Inject private Database database;

  /** For the container. */
  public PostponedChanges() {}

  PostponedChanges(TransactionSynchronizationRegistry transactions, Database database) {
    this.transactions = transactions;
    this.database = database;
  }

  /**
   * Says that the caller will {@link #take} them before this transaction commits.
   *
   * @return whether any will wait; none does where the database is part of the server
   */
  public boolean expect() {
    if (!database.isRemote()) {
      return false;
    }
    if (waiting() == null) {
      transactions.putResource(Waiting.class, new Waiting());
    }
    return true;
  }

  /**
   * Leaves statements to whoever takes them. They run at once if nobody {@link #expect expects}
   * any, and where the database is part of the server.
   *
   * @param changes whose rows the transaction does not read or change any more
   * @throws jakarta.persistence.PersistenceException when they run at once, and the database fails
   */
  public void postpone(List<SqlChange> changes) {
    Waiting waiting = waiting();
    if (waiting == null) {
      run(changes);
    } else {
      waiting.add(changes);
    }
  }

  /** Those that wait, in their order. The caller runs them in this transaction. */
  public List<SqlChange> take() {
    Waiting waiting = waiting();
    return waiting == null ? List.of() : waiting.take();
  }

  /**
   * Runs those that wait.
   *
   * @throws jakarta.persistence.PersistenceException when the database fails
   */
  public void run() {
    run(take());
  }

  private void run(List<SqlChange> changes) {
    if (!changes.isEmpty()) {
      database.executeTogether(changes);
    }
  }

  private Waiting waiting() {
    return (Waiting) transactions.getResource(Waiting.class);
  }

  /** Of one transaction. */
  private final class Waiting implements Synchronization {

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
