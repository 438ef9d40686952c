package org.justonce.incontainer;

import static org.awaitility.Awaitility.await;

import jakarta.enterprise.concurrent.ManagedThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Callers at once, each on a thread of the server's own. */
final class Crowd implements AutoCloseable {

  private static final int PATIENCE_SECONDS = 60;

  private final ExecutorService threads;

  Crowd() {
    try {
      threads =
          Executors.newCachedThreadPool(
              (ManagedThreadFactory)
                  new InitialContext().lookup("java:comp/DefaultManagedThreadFactory"));
    } catch (NamingException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Starts one caller. */
  <T> Future<T> start(Callable<T> call) {
    return threads.submit(call);
  }

  /** Starts one caller while this transaction holds a lock; returns when it waits for it. */
  <T> Future<T> startUntilItWaits(Callable<T> call, Bench bench) throws Exception {
    Future<T> waiting = start(call);
    awaitWaiting(1, bench);
    return waiting;
  }

  /** Returns when so many transactions wait for locks, at least; this one may hold them. */
  void awaitWaiting(int count, Bench bench) throws Exception {
    awaitAside(() -> bench.waitingForLocks() >= count);
  }

  /** Returns when at least as many transactions wait for locks as these callers have not ended. */
  void awaitEndedOrWaiting(List<Future<?>> callers, Bench bench) throws Exception {
    awaitAside(
        () -> bench.waitingForLocks() >= callers.stream().filter(one -> !one.isDone()).count());
  }

  /** Asks outside the caller's transaction. */
  private void awaitAside(Callable<Boolean> condition) throws Exception {
    start(
            () -> {
              await().until(condition);
              return null;
            })
        .get();
  }

  /** Lets all call at the same instant; returns what each got. */
  <T> List<T> race(int count, IntFunction<Callable<T>> calls) throws Exception {
    CyclicBarrier line = new CyclicBarrier(count);
    List<Future<T>> running = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Callable<T> call = calls.apply(i);
      running.add(
          start(
              () -> {
                line.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
                return call.call();
              }));
    }
    List<T> results = new ArrayList<>();
    for (Future<T> caller : running) {
      results.add(result(caller));
    }
    return results;
  }

  /** What a caller got in the end. */
  static <T> T result(Future<T> caller) throws Exception {
    return caller.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
