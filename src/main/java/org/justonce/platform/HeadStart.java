package org.justonce.platform;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets the first query of an operation go to the database behind the claim of its key, in the same
 * round trip. The operation itself still runs only when the key is claimed, and then takes the
 * rows. If it does not, the query is undone before the commit.
 *
 * <p>Transaction: mandatory, for all methods.
 */
@NodeSingleton
public class HeadStart {

  /** The attribute of a request in which a filter leaves an {@link Offer} for its operation. */
  public static final String OFFER = "org.justonce.head-start";

  /** Is asked only when a key is about to be claimed. Empty when the request gives no query. */
  public interface Offer extends Supplier<Optional<EarlyQuery<?>>> {}

  @Resource private TransactionSynchronizationRegistry transactions;
  @Inject private Database database;

  /** For the container. */
  public HeadStart() {}

  HeadStart(TransactionSynchronizationRegistry transactions, Database database) {
    this.transactions = transactions;
    this.database = database;
  }

  /**
   * Has the next claim of this transaction take the query along.
   *
   * @return whether it will; it does not where the database is part of the server
   */
  public boolean offer(Offer offer) {
    if (!database.isRemote()) {
      return false;
    }
    transactions.putResource(Offer.class, offer);
    return true;
  }

  /**
   * As {@link Database#claimByInsert}, with the query that was offered.
   *
   * @throws jakarta.persistence.PersistenceException also when that query fails, or waits as long
   *     as for a rival
   */
  public Claim claimByInsert(String insert, Duration wait, Object... values) {
    Optional<EarlyQuery<?>> offered = takeOffer();
    if (offered.isEmpty()) {
      return database.claimByInsert(insert, wait, values);
    }
    Sent<?> sent = new Sent<>(offered.get());
    SqlChange claim = SqlChange.of(insert, values);
    transactions.registerInterposedSynchronization(sent);
    return database.run(
        connection -> {
          transactions.putResource(Sent.class, sent);
          return database.dialect().claimByInsert(connection, claim, wait, sent);
        });
  }

  /**
   * Whether a failure of {@link #claimByInsert} may be the query's alone: it was sent, and the
   * database is not lost. Ask before the rollback.
   */
  public boolean mayBeOfTheQuery(Throwable failure) {
    if (transactions.getResource(Sent.class) == null) {
      return false;
    }
    return database.classify(failure) != StoreFailure.UNAVAILABLE
        || database.isNoFaultOfTheWork(failure)
        || SqlFailures.hasState(failure, SqlDialect::mayBeOfOneTable);
  }

  private Optional<EarlyQuery<?>> takeOffer() {
    if (transactions.getResource(Offer.class) instanceof Offer offer) {
      transactions.putResource(Offer.class, null);
      return offer.get();
    }
    return Optional.empty();
  }

  /**
   * The rows that this query has found, once; what it has changed is the caller's from now on. None
   * if it was not sent, or with other values.
   */
  @SuppressWarnings("unchecked") // equal queries have the same reader
  public <T> List<T> take(EarlyQuery<T> query) {
    return transactions.getResource(Sent.class) instanceof Sent<?> sent && sent.early.equals(query)
        ? (List<T>) sent.take()
        : List.of();
  }

  /** Of one transaction. */
  private final class Sent<T> implements SqlDialect.FollowingQuery, Synchronization {

    private final EarlyQuery<T> early;
    private List<T> found = List.of();

    Sent(EarlyQuery<T> early) {
      this.early = early;
    }

    @Override
    public String sql() {
      return early.query().sql();
    }

    @Override
    public List<Object> values() {
      return early.values();
    }

    @Override
    public void read(ResultSet rows) throws SQLException {
      found = early.query().all(rows);
    }

    List<T> take() {
      List<T> taken = found;
      found = List.of();
      return taken;
    }

    @Override
    public void beforeCompletion() {
      if (!take().isEmpty()) {
        database.executeTogether(List.of(early.undo()));
      }
    }

    @Override
    public void afterCompletion(int status) {}
  }
}
