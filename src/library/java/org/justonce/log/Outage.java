package org.justonce.log;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.justonce.platform.Log;

/**
 * Logs the outages of another system: one line when an outage begins, one for each further cause,
 * and one when it ends. An outage lasts until everything that has failed in it works again.
 */
public final class Outage {

  private static final int MAX_CAUSES = 8;

  private final Log log = Log.of(Outage.class);
  private final String system;
  private final LongSupplier nanoClock;
  private final Set<Object> failing = new HashSet<>();
  private final Set<String> loggedCauses = new HashSet<>();
  private long beganAt;
  private long endedAt;

  /** Creates the log of a system, whose name is the subject of its lines: "The database". */
  public Outage(String system) {
    this(system, System::nanoTime);
  }

  Outage(String system, LongSupplier nanoClock) {
    this.system = system;
    this.nanoClock = nanoClock;
    this.endedAt = nanoClock.getAsLong() - 1;
  }

  /** Records that a user of the system, which will keep trying, has failed. */
  public synchronized void failed(Object user, String cause) {
    boolean isFirst = failing.isEmpty();
    if (isFirst) {
      beganAt = nanoClock.getAsLong();
    }
    failing.add(user);
    if (loggedCauses.size() < MAX_CAUSES && loggedCauses.add(Log.withoutNumbers(cause))) {
      log.warn(system + (isFirst ? " is unavailable: " : " is still unavailable: ") + cause);
    }
  }

  /** Records that the system does not make this user fail. */
  public synchronized void worked(Object user) {
    if (failing.remove(user) && failing.isEmpty()) {
      endedAt = nanoClock.getAsLong();
      loggedCauses.clear();
      long seconds = TimeUnit.NANOSECONDS.toSeconds(endedAt - beganAt);
      log.info(system + " is available again after " + seconds + " s");
    }
  }

  public synchronized boolean isOngoing() {
    return !failing.isEmpty();
  }

  public synchronized boolean hasEndedSince(long nanoTime) {
    return endedAt - nanoTime > 0;
  }
}
