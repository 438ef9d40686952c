package org.justonce.messaging.retry;

import org.justonce.dialect.StoreFailure;
import org.justonce.messaging.MessageIdReusedException;
import org.justonce.platform.Database;

/**
 * The attempts of one delivery. A message is not to blame for a database that is down, takes no
 * writes, lacks a privilege or has ended the work at a time limit, so the delivery waits and is
 * attempted again. A message whose own effect breaks the connection or times out on a lock again
 * and again may be to blame, and goes back to the broker.
 */
public final class Attempts implements AutoCloseable {

  /** How often one delivery runs an effect that loses its connection or times out on a lock. */
  private static final int MAX_EFFECT_RUNS = 3;

  private final StoreOutage outage;
  private final Database database;

  private int effectRuns;
  private boolean hasReachedEffect;
  private boolean hasSucceeded;

  /** Null until an attempt has failed. */
  private StoreOutage.Wait wait;

  public Attempts(StoreOutage outage, Database database) {
    this.outage = outage;
    this.database = database;
  }

  /** The current attempt has passed the inbox, and runs the effect or the code for a duplicate. */
  public void effectBegins() {
    hasReachedEffect = true;
    effectRuns++;
  }

  /** The current attempt has committed. */
  public void succeeded() {
    hasSucceeded = true;
  }

  /**
   * Waits for the database if the current attempt's failure is worth another attempt.
   *
   * <p>Transaction: none; that of the attempt has been rolled back.
   *
   * @return false if the delivery has to fail
   */
  public boolean awaitRetry(RuntimeException failure) {
    FailureCause cause = FailureCause.of(failure);
    boolean isRetryable =
        hasReachedEffect ? isRetryableInEffect(failure, cause) : isRetryableInInbox(failure);
    hasReachedEffect = false;
    if (!isRetryable) {
      return false;
    }
    if (wait == null) {
      wait = outage.begin();
    }
    return wait.awaitAnswer(cause);
  }

  /**
   * An inbox entry holds nothing that a database should reject. A lock is that of a concurrent
   * delivery, or one on the whole table, as while an index is built.
   */
  private boolean isRetryableInInbox(RuntimeException failure) {
    return !(failure instanceof MessageIdReusedException) && !database.refusesValues(failure);
  }

  private boolean isRetryableInEffect(RuntimeException failure, FailureCause cause) {
    return database.isNoFaultOfTheWork(failure)
        || cause.isMissingPrivilege()
        || (database.classify(failure) != StoreFailure.OTHER && effectRuns < MAX_EFFECT_RUNS);
  }

  @Override
  public void close() {
    if (wait != null) {
      wait.end();
    }
    if (hasSucceeded) {
      outage.delivered();
    }
  }
}
