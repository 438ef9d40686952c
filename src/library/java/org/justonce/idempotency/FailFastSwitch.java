package org.justonce.idempotency;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.administration.FailFastSettings;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;
import org.justonce.sql.EmptyPool;

/**
 * Closes the protected operations of this node, with a key or without, at no cost for the store:
 *
 * <ul>
 *   <li>when an operator has closed them, on all nodes, until an operator opens them;
 *   <li>when the store has failed several times in a row, until it has taken a change again;
 *   <li>as long as nobody can read what an operator has set: then they may be meant to be closed.
 *       An {@link EmptyPool} does not count as that for a while.
 * </ul>
 *
 * <p>Nothing here lets a request through that would else be refused: what passes an open switch
 * still has to claim its key.
 *
 * <p>Source: M. Nygard, Release It!, "Circuit Breaker". Unlike there, closed means that requests
 * are rejected, and recovery is tested by a write of this layer's own, never by a caller's request.
 */
@NodeSingleton
public class FailFastSwitch {

  private static final Log LOG = Log.of(FailFastSwitch.class);

  /** If reading the setting takes longer than this, the setting counts as unreadable. */
  private static final Duration LONGEST_LOOK = Duration.ofSeconds(5);

  private final FailFastSettings settings;
  private final int failuresToTrip;
  private final LongSupplier nanoTime;
  private final EmptyPool emptyPool;
  private final AtomicInteger failuresInARow = new AtomicInteger();

  /** Empty as long as it cannot be read. */
  private volatile Optional<FailFastSetting> setting = Optional.empty();

  /** When the look under way has begun, or null. */
  private volatile Long lookBegan;

  private volatile boolean tripped;

  /** What the log was told last. */
  private final AtomicReference<Set<FailFastCause>> told =
      new AtomicReference<>(EnumSet.noneOf(FailFastCause.class));

  @Inject
  FailFastSwitch(
      FailFastSettings settings,
      @ConfigProperty(name = "justonce.idempotency.fail-fast-failures", defaultValue = "5")
          int failuresToTrip) {
    this(settings, failuresToTrip, System::nanoTime);
  }

  /**
   * @param failuresToTrip failures of the store in a row, 1 or more
   * @param nanoTime as {@link System#nanoTime}
   */
  FailFastSwitch(FailFastSettings settings, int failuresToTrip, LongSupplier nanoTime) {
    this.settings = settings;
    this.failuresToTrip = failuresToTrip;
    this.nanoTime = nanoTime;
    this.emptyPool = new EmptyPool(nanoTime);
  }

  /**
   * Passes when protected operations are open on this node. Costs no statement and no connection.
   *
   * @throws ProblemException 503 {@code idempotency-unavailable}
   */
  void requireOpen() {
    if (isOpen()) {
      return;
    }
    causes().stream()
        .findFirst()
        .ifPresent(
            cause -> {
              throw new ProblemException(CommonProblem.IDEMPOTENCY_UNAVAILABLE, cause.detail());
            });
  }

  /** A fast path only. It is false while the setting is being read, and the causes then decide. */
  private boolean isOpen() {
    return !tripped && lookBegan == null && isSet(FailFastMode.AUTOMATIC);
  }

  private boolean isSet(FailFastMode mode) {
    return setting.map(FailFastSetting::mode).filter(mode::equals).isPresent();
  }

  /** Why protected operations are closed on this node now; empty when they are open. */
  public Set<FailFastCause> causes() {
    Set<FailFastCause> causes = EnumSet.noneOf(FailFastCause.class);
    if (isSet(FailFastMode.CLOSED)) {
      causes.add(FailFastCause.MANUAL);
    }
    if (tripped) {
      causes.add(FailFastCause.STORE_FAILURES);
    }
    if (setting.isEmpty() || isLookUnanswered()) {
      causes.add(FailFastCause.UNREADABLE);
    }
    return causes;
  }

  private boolean isLookUnanswered() {
    Long began = lookBegan;
    return began != null && nanoTime.getAsLong() - began > LONGEST_LOOK.toNanos();
  }

  /** What operators have set, as this node has read it last; empty when it could not read it. */
  public Optional<FailFastSetting> setting() {
    return setting;
  }

  /**
   * Sets the mode for all nodes. The others see it within two seconds, this one at its next {@link
   * #look}. A node with an empty pool cannot read it, and closes after 30 seconds.
   *
   * <p>Transaction: required; the caller's, if it has one.
   *
   * @param reason in the operator's words, 1 to 255 characters
   * @param changedBy the operator's name, 1 to 64 characters
   * @throws jakarta.persistence.PersistenceException when the store does not take it
   */
  public void change(FailFastMode mode, String reason, String changedBy) {
    settings.change(mode, reason, changedBy);
  }

  /** Internal: ends a series of failures of the database. */
  public void storeWorked() {
    if (failuresInARow.get() != 0) {
      failuresInARow.set(0);
    }
  }

  /** Internal: counts a request for which the database was unavailable. */
  public void storeFailed() {
    if (failuresInARow.incrementAndGet() >= failuresToTrip && !tripped) {
      tripped = true;
      tell();
    }
  }

  /**
   * Reads what operators have set, and when the switch has tripped, tries whether the store takes
   * changes again. Never throws.
   *
   * <p>Transaction: none may be active; it has its own.
   */
  public synchronized void look() {
    lookBegan = nanoTime.getAsLong();
    try {
      setting = Optional.of(readTwice());
      emptyPool.ended();
      if (tripped) {
        settings.proveWritable();
        failuresInARow.set(0);
        tripped = false;
      }
    } catch (RuntimeException e) {
      LOG.trace("The fail-fast switch cannot use the database", e);
    } finally {
      lookBegan = null;
    }
    tell();
  }

  /** The first connection may be one whose database has gone since. */
  private FailFastSetting readTwice() {
    try {
      return settings.read();
    } catch (RuntimeException e) {
      if (emptyPool.excuses(e)) {
        throw e;
      }
      try {
        return settings.read();
      } catch (RuntimeException again) {
        if (!emptyPool.excuses(again)) {
          setting = Optional.empty();
        }
        throw again;
      }
    }
  }

  private void tell() {
    Set<FailFastCause> now = causes();
    if (!told.getAndSet(now).equals(now)) {
      if (now.isEmpty()) {
        LOG.info("Accepting protected operations again");
      } else {
        LOG.warn("Refusing protected operations: " + now);
      }
    }
  }
}
