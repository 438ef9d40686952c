package org.justonce.catalogue;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import jakarta.annotation.Resource;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.justonce.container.NodeSingleton;

/**
 * Limits how many orders of this node compete for one product's row. The others wait here, in the
 * order of their arrival. PostgreSQL wakes all waiters of a row at each commit and serves them in
 * any order, which costs CPU time and makes some wait very long. No result depends on the limit.
 */
@NodeSingleton
public class ProductTurns {

  /** While one order commits, the next ones have already sent their statements. */
  static final int ORDERS_PER_PRODUCT = 5;

  /** After this wait an order goes on without a turn, and the database's lock timeout applies. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  /** A product's entry lives as long as a transaction holds or awaits one of its turns. */
  private final LoadingCache<String, Semaphore> turnsBySku =
      Caffeine.newBuilder().weakValues().build(sku -> new Semaphore(ORDERS_PER_PRODUCT, true));

  private final Duration longestWait;

  @Resource private TransactionSynchronizationRegistry transactions;

  /** For the container. */
  ProductTurns() {
    this.longestWait = LONGEST_WAIT;
  }

  ProductTurns(TransactionSynchronizationRegistry transactions, Duration longestWait) {
    this.transactions = transactions;
    this.longestWait = longestWait;
  }

  /**
   * Takes a turn for each product that tracks stock, until the transaction ends.
   *
   * <p>Transaction: mandatory. It must not have locked a product.
   */
  public void await(Collection<Product> products) {
    long deadline = System.nanoTime() + longestWait.toNanos();
    products.stream()
        .filter(Product::tracksStock)
        .map(Product::sku)
        .sorted()
        .forEachOrdered(sku -> take(turnsBySku.get(sku), deadline));
  }

  private void take(Semaphore turns, long deadline) {
    Turn turn = new Turn(turns);
    transactions.registerInterposedSynchronization(turn);
    try {
      if (turns.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        turn.markTaken();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Gives a turn back when its transaction ends. A timeout may end it on another thread. */
  private static final class Turn implements Synchronization {
    private final Semaphore turns;
    private boolean isTaken;
    private boolean hasEnded;

    Turn(Semaphore turns) {
      this.turns = turns;
    }

    synchronized void markTaken() {
      isTaken = true;
      releaseIfDone();
    }

    @Override
    public void beforeCompletion() {}

    @Override
    public synchronized void afterCompletion(int status) {
      hasEnded = true;
      releaseIfDone();
    }

    private void releaseIfDone() {
      if (isTaken && hasEnded) {
        turns.release();
      }
    }
  }
}
