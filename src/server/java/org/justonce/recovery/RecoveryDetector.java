package org.justonce.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.justonce.dialect.SqlDialect;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.Log;

/**
 * Compares the heartbeat row with the database server's identity and this node's last beat (the
 * row's counter), and records a recovery (a restore or failover) when commits may have been lost.
 * If several nodes detect the same recovery, the first insert wins.
 *
 * <p>Transaction: none may be active. Each statement commits by itself, so that a node which is
 * paused holds no lock.
 */
final class RecoveryDetector {
  private static final Log LOG = Log.of(RecoveryDetector.class);

  /** A recovery moves the counter past every node's last beat, so no node reports it again. */
  private static final long BEAT_JUMP = 1_000_000_000;

  private static final SqlQuery<Heartbeat> READ_HEARTBEAT =
      new SqlQuery<>(
          "SELECT beat, seen_at, CURRENT_TIMESTAMP, copy_id, timeline, crash_mark, synchronous FROM heartbeat",
          RecoveryDetector::heartbeat);

  private final DataSource dataSource;
  private final Duration expirySuspension;
  private final AtomicLong ownBeat = new AtomicLong();
  private final AtomicBoolean isLimited = new AtomicBoolean();

  /** After a recovery, unpaid orders do not expire for the time {@code expirySuspension}. */
  RecoveryDetector(DataSource dataSource, Duration expirySuspension) {
    this.dataSource = dataSource;
    this.expirySuspension = expirySuspension;
  }

  /**
   * Records a recovery if there was one.
   *
   * @param alwaysRenew whether to renew the heartbeat even if there was no recovery
   * @return the number of recoveries that no operator has checked
   */
  int check(boolean alwaysRenew) throws SQLException {
    long lastOwnBeat = ownBeat.get();
    try (Connection connection = dataSource.getConnection()) {
      Heartbeat last = READ_HEARTBEAT.on(connection).get(0);
      ServerIdentity server = identify(connection, last);
      Optional<Recovery.Cause> loss = last.detectLoss(server, lastOwnBeat);
      if (loss.isPresent()) {
        record(connection, loss.get(), last);
        renew(connection, last, Math.max(last.beat(), lastOwnBeat) + BEAT_JUMP, server);
      } else if (alwaysRenew) {
        renew(connection, last, last.beat() + 1, server);
      }
      return new SqlQuery<>(
              "SELECT COUNT(*) FROM recovery WHERE checked_at IS NULL", row -> row.getInt(1))
          .on(connection)
          .get(0);
    }
  }

  /** Whether PostgreSQL hides its WAL, so that a restore of its files can look like a restart. */
  boolean isLimited() {
    return isLimited.get();
  }

  /** Stops asking for a hidden WAL, until the heartbeat shows that another node can read it. */
  private ServerIdentity identify(Connection connection, Heartbeat last) throws SQLException {
    ServerIdentity server =
        ServerIdentity.of(connection, isLimited() && !last.server().hasTimeline());
    boolean isWalHidden = !server.hasTimeline() && SqlDialect.of(connection).isRemote();
    if (!isLimited.getAndSet(isWalHidden) && isWalHidden) {
      LOG.warn(
          "The detection of restores is limited, because the database rejects its WAL functions. After a restore from a snapshot or to a point in time, run this before you start the nodes: "
              + Recovery.RESTORE_SQL);
    }
    return server;
  }

  private void record(Connection connection, Recovery.Cause cause, Heartbeat last)
      throws SQLException {
    Instant now = last.seenAt().plus(last.age());
    try {
      execute(
          connection,
          "INSERT INTO recovery (id, cause, complete_until, noticed_at, hold_until) VALUES (?, ?, ?, ?, ?)",
          UUID.nameUUIDFromBytes((last.beat() + " " + last.seenAt()).getBytes(UTF_8)).toString(),
          cause.name(),
          Timestamp.from(last.seenAt()),
          Timestamp.from(now),
          Timestamp.from(now.plus(expirySuspension)));
      LOG.warn(
          "The database may have lost what was committed after %s, by a %s. See Recoveries in the console. %s"
              .formatted(last.seenAt(), cause.name().toLowerCase(Locale.ROOT), Recovery.IF_A_COPY));
    } catch (SQLException e) {
      if (!"23505".equals(e.getSQLState())) {
        throw e;
      }
      LOG.trace("Another node has recorded the recovery", e);
    }
  }

  /** Changes nothing if another node has renewed the heartbeat meanwhile. */
  private void renew(Connection connection, Heartbeat last, long beat, ServerIdentity server)
      throws SQLException {
    int changed =
        execute(
            connection,
            """
            UPDATE heartbeat SET beat = ?, seen_at = CURRENT_TIMESTAMP, copy_id = ?, timeline = ?,
              crash_mark = ?, synchronous = ?
            WHERE beat = ?""",
            beat,
            server.copyId(),
            server.timeline(),
            server.crashMark(),
            server.isSynchronous() ? 1 : 0,
            last.beat());
    if (changed == 1) {
      ownBeat.accumulateAndGet(beat, Math::max);
    }
  }

  private static int execute(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement.executeUpdate();
    }
  }

  private static Heartbeat heartbeat(ResultSet row) throws SQLException {
    Instant seenAt = row.getTimestamp(2).toInstant();
    return new Heartbeat(
        row.getLong(1),
        seenAt,
        Duration.between(seenAt, row.getTimestamp(3).toInstant()),
        new ServerIdentity(
            row.getString(4), row.getLong(5), row.getString(6), row.getInt(7) == 1, false, false));
  }
}
