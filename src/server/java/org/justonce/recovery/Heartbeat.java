package org.justonce.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The database row that each node renews every few seconds, in order to detect lost commits.
 *
 * @param beat a counter that grows with each renewal
 * @param seenAt the time of the last renewal, by the database's clock
 * @param age the time since the last renewal
 * @param server the database server at that time; a restored dump has another {@code copyId}, which
 *     is null before the first renewal
 */
record Heartbeat(long beat, Instant seenAt, Duration age, ServerIdentity server) {
  /** The longest expected failover or restart. A longer gap between beats may mean a restore. */
  static final Duration MAX_OUTAGE = Duration.ofMinutes(10);

  /**
   * Returns why commits may have been lost since this row was written; empty if none were.
   *
   * @param current the server's current identity
   * @param ownBeat the last beat that this node has committed; 0 if the node has just started
   */
  Optional<Recovery.Cause> detectLoss(ServerIdentity current, long ownBeat) {
    boolean isCopy = server.copyId() != null && !server.isSameCopyAs(current);
    if (!isCopy
        && ownBeat <= beat
        && (server.copyId() == null || hasAllCommits(current, ownBeat > 0))) {
      return Optional.empty();
    }
    boolean isFailover = !isCopy && current.wasStandby() && current.timeline() != server.timeline();
    return Optional.of(isFailover ? Recovery.Cause.FAILOVER : Recovery.Cause.RESTORE);
  }

  /**
   * Whether a server that is not a restored dump has kept all commits.
   *
   * @param ownBeatSurvived whether this node has run throughout, and its last beat is still stored
   */
  private boolean hasAllCommits(ServerIdentity current, boolean ownBeatSurvived) {
    if (!server.hasTimeline() || !current.hasTimeline()) {
      return true;
    }
    boolean isSameFiles = current.crashMark().equals(server.crashMark());
    boolean isRecent = age.compareTo(MAX_OUTAGE) <= 0;
    if (current.timeline() == server.timeline()) {
      return ownBeatSurvived || isRecent || isSameFiles;
    }
    // Patroni begins a timeline at each start, on the former primary or on a synchronous standby.
    if (current.wasPromotedAsStopped()
        && (isSameFiles || (server.isSynchronous() && current.isIntactSince(seenAt)))) {
      return true;
    }
    boolean isOneFailover = current.wasStandby() && current.timeline() == server.timeline() + 1;
    return server.isSynchronous() && (ownBeatSurvived || (isOneFailover && isRecent));
  }
}
