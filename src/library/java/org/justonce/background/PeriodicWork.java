package org.justonce.background;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.justonce.dialect.OutageSigns;
import org.justonce.dialect.SqlFailures;
import org.justonce.log.CallContext;
import org.justonce.log.Outage;
import org.justonce.platform.Log;

/**
 * Runs what the application does by itself, on threads that the container makes, from its start
 * until its stop.
 *
 * <p>Work is registered from a {@code @Startup} bean that {@code @DependsOn} this one. Each piece
 * of work has a thread of its own, so that a long run of one delays no other.
 */
@ApplicationScoped
@Singleton
@Startup
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class PeriodicWork {

  private static final Log LOG = Log.of(PeriodicWork.class);
  private static final int STOP_SECONDS = 10;

  /** Work that runs less often would notice the end of an outage too late. */
  private static final Duration LONGEST_WATCHING_PERIOD = Duration.ofSeconds(5);

  /** Work that runs less often would take too long to fail several times in a row. */
  private static final Duration LONGEST_FREQUENT_PERIOD = Duration.ofSeconds(30);

  private static final int FAILED_RUNS_TO_REPORT = 3;

  private final Map<String, String> failingWork = new ConcurrentSkipListMap<>();
  private final Outage database = new Outage("The database");
  private final Outage broker = new Outage("The broker");

  @Resource private ManagedThreadFactory containersThreads;

  private ScheduledThreadPoolExecutor threads;

  /** For the container. */
  public PeriodicWork() {}

  /** On the given threads. */
  PeriodicWork(ThreadFactory threads) {
    startOn(threads);
  }

  @PostConstruct
  void start() {
    startOn(containersThreads);
  }

  private void startOn(ThreadFactory factory) {
    threads = new ScheduledThreadPoolExecutor(0, factory);
  }

  /**
   * Runs the work again and again; first when one period is over, then each time one period after
   * the end of the run before. Runs of one work never overlap on a node.
   *
   * <p>A run that throws is tried again after the period; only the first of several failures in a
   * row is logged, each new reason for which the database rejects a statement, and the end of the
   * row. An outage of the database or the broker is {@linkplain Outage logged} once for all work.
   * When the application stops, the thread is interrupted: work that lasts looks at that, and is
   * waited for for up to 10 seconds.
   *
   * <p>Transaction: none; the work begins its own.
   *
   * @param period above 0
   * @param name what the log calls the work
   * @throws IllegalArgumentException when the period is not above 0
   */
  public void every(Duration period, String name, Runnable work) {
    oneThreadMore(period, name)
        .scheduleWithFixedDelay(
            new Attempts(name, work, period),
            period.toNanos(),
            period.toNanos(),
            TimeUnit.NANOSECONDS);
  }

  /**
   * As {@link #every(Duration, String, Runnable)}, but a wake-up ends the pause. After a run that
   * has thrown the whole period is waited for.
   */
  public void every(Duration period, String name, Runnable work, WakeUp wakeUp) {
    Attempts attempts = new Attempts(name, work, period);
    oneThreadMore(period, name).execute(() -> runWheneverWoken(period, attempts, wakeUp));
  }

  /**
   * Returns the name of each work that keeps failing, with the cause of its last failure. That is
   * work whose last three runs have thrown. If its period is above 30 seconds, one run is enough,
   * unless an outage or a lock has caused the failure.
   */
  public Map<String, String> failing() {
    return new TreeMap<>(failingWork);
  }

  private synchronized ScheduledThreadPoolExecutor oneThreadMore(Duration period, String name) {
    if (period.isNegative() || period.isZero()) {
      throw new IllegalArgumentException("the interval of \"" + name + "\" must be above 0");
    }
    threads.setCorePoolSize(threads.getCorePoolSize() + 1);
    return threads;
  }

  private void runWheneverWoken(Duration period, Attempts attempts, WakeUp wakeUp) {
    try {
      while (!threads.isShutdown()) {
        if (attempts.failedRuns > 0) {
          TimeUnit.NANOSECONDS.sleep(period.toNanos());
        } else {
          wakeUp.await(period);
        }
        attempts.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @PreDestroy
  void stop() {
    threads.shutdownNow();
    try {
      if (!threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("Background work did not stop in time; shutting down anyway");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The runs of one work: none ends its schedule. */
  private final class Attempts implements Runnable {

    private final String name;
    private final Runnable work;
    private final boolean watchesOutages;
    private final boolean isRare;

    /** The reasons that were logged under this work's name since its last success. */
    private final Set<String> failures = new HashSet<>();

    private long failedRuns;

    Attempts(String name, Runnable work, Duration period) {
      this.name = name;
      this.work = work;
      this.watchesOutages = period.compareTo(LONGEST_WATCHING_PERIOD) <= 0;
      this.isRare = period.compareTo(LONGEST_FREQUENT_PERIOD) > 0;
    }

    @Override
    public void run() {
      CallContext.ofWork().run(this::attempt);
    }

    private void attempt() {
      long beganAt = System.nanoTime();
      try {
        work.run();
        leaveOutages();
        if (!failures.isEmpty()) {
          LOG.info(name + " works again");
        }
        failures.clear();
        failedRuns = 0;
        failingWork.remove(name);
      } catch (Exception | Error e) {
        failedRuns++;
        if (threads.isShutdown()) {
          return;
        }
        if (failedRuns >= FAILED_RUNS_TO_REPORT || (isRare && !Log.isOutage(e))) {
          // A job throws this type with a sentence for the operator.
          String cause = OutageSigns.describe(e).replace("java.lang.IllegalStateException: ", "");
          failingWork.put(name, Log.line(cause));
        }
        if (!isLoggedAsOutage(e, beganAt) && SqlFailures.recordIfNew(e, failures)) {
          LOG.warnEach(name + " failed; retrying", e);
        } else {
          LOG.trace(name + " failed again", e);
        }
      }
    }

    private boolean isLoggedAsOutage(Throwable failure, long beganAt) {
      boolean isOfDatabase = OutageSigns.ofDatabase(failure);
      if (!isOfDatabase && !OutageSigns.ofBroker(failure)) {
        leaveOutages();
        return false;
      }
      Outage outage = isOfDatabase ? database : broker;
      // A run that has hung since an earlier outage begins no new one.
      if (watchesOutages && !outage.hasEndedSince(beganAt)) {
        outage.failed(this, OutageSigns.describe(failure));
      }
      return outage.isOngoing() || outage.hasEndedSince(beganAt);
    }

    private void leaveOutages() {
      database.worked(this);
      broker.worked(this);
    }
  }
}
