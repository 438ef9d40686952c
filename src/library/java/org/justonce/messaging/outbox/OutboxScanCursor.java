package org.justonce.messaging.outbox;

import java.time.Duration;
import java.time.Instant;
import org.justonce.sql.Identifiers;

/**
 * Chooses the time-ordered event id at which a scan for unsent outbox events starts. Most events
 * are sent at once, so most scans cover only the last minute; a full scan runs periodically. An
 * id's timestamp may predate its event, so scans also reach back to the events that this node has
 * appended.
 *
 * <p>Full scans can be slow: while any long transaction is open, the events sent since it began
 * stay in the index of waiting events, and a full scan reads them all.
 */
final class OutboxScanCursor {

  private static final Duration RECENT_WINDOW = Duration.ofMinutes(1);

  private static final Duration FULL_SCAN_INTERVAL = Duration.ofSeconds(10);

  /** The length of a UUID's timestamp prefix, including the dash before its version. */
  private static final int TIME_PREFIX_LENGTH = 14;

  private volatile boolean isFullScanDue = true;
  private long lastFullScanNanos;
  private String oldestAppendedId;

  /** Makes the next scan a full one, because an old event may be waiting. */
  void requestFullScan() {
    isFullScanDue = true;
  }

  /** Extends scans back to this event's timestamp, until the next full scan. */
  void include(String eventId) {
    String lowerBound = eventId.substring(0, TIME_PREFIX_LENGTH) + "0000-0000-000000000000";
    oldestAppendedId =
        oldestAppendedId == null || lowerBound.compareTo(oldestAppendedId) < 0
            ? lowerBound
            : oldestAppendedId;
  }

  /** Returns the id after which the next scan starts. */
  String next() {
    long now = System.nanoTime();
    if (isFullScanDue || now - lastFullScanNanos >= FULL_SCAN_INTERVAL.toNanos()) {
      isFullScanDue = false;
      lastFullScanNanos = now;
      oldestAppendedId = null;
      return OutboxClaims.START;
    }
    String recent = Identifiers.before(Instant.now().minus(RECENT_WINDOW));
    return oldestAppendedId != null && oldestAppendedId.compareTo(recent) < 0
        ? oldestAppendedId
        : recent;
  }
}
