package org.justonce.background;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.sql.StoredInstant;

/**
 * Compares this node's clock with the database's again and again: a machine that was suspended, or
 * is set wrong, would else write times that the other nodes take for past or far ahead.
 */
@ApplicationScoped
@Singleton
@Startup
@DependsOn("PeriodicWork")
@TransactionManagement(TransactionManagementType.BEAN)
public class ClockWatch {

  private static final Log LOG = Log.of(ClockWatch.class);
  private static final Duration PERIOD = Duration.ofSeconds(5);

  /** What a quicker look says is exact enough for what is written first. */
  private static final Duration QUICK_LOOK = Duration.ofMillis(500);

  private static final int LOOKS_AT_START = 5;

  /** No look at the start begins later. */
  private static final Duration LONGEST_START = Duration.ofSeconds(5);

  @Inject private PeriodicWork work;

  @Inject private Database database;

  /** For the container. */
  public ClockWatch() {}

  /** Of that database, by that work. */
  ClockWatch(PeriodicWork work, Database database) {
    this.work = work;
    this.database = database;
  }

  /**
   * Compares before the application serves: the first looks of a JVM take long, and one may fail,
   * so that one may not be enough.
   */
  @PostConstruct
  void begin() {
    long begin = System.nanoTime();
    boolean isExact = false;
    RuntimeException failure = null;
    for (int look = 0;
        look < LOOKS_AT_START && !isExact && System.nanoTime() - begin < LONGEST_START.toNanos();
        look++) {
      try {
        isExact = compare().compareTo(QUICK_LOOK) <= 0;
        failure = null;
      } catch (RuntimeException e) {
        failure = e;
      }
    }
    if (failure != null) {
      LOG.warn("Cannot compare this node's clock with the database's; retrying", failure);
    }
    work.every(PERIOD, "Clock comparison", this::compare);
  }

  /** How long the answer has taken, by this node's clock: the less, the more it says. */
  private Duration compare() {
    Instant before = Instant.now();
    Instant databaseTime = database.time();
    Instant after = Instant.now();
    StoredInstant.correct(before, databaseTime, after)
        .ifPresent(
            correction ->
                LOG.warn(
                    "This node's clock differs from the database's; correcting stored times by "
                        + correction));
    return Duration.between(before, after).abs();
  }
}
