package org.justonce.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.justonce.dialect.SqlDialect;
import org.justonce.dialect.SqlQuery;
import org.justonce.node.schema.Replication;
import org.justonce.platform.Log;

/**
 * The facts that distinguish a database server from a restored copy and from a promoted standby.
 *
 * @param copyId changes when the tables are created anew, as from a dump
 * @param timeline PostgreSQL's timeline, which grows with each promotion and point-in-time
 *     recovery; 0 if unknown
 * @param crashMark when the server last started from a crash, a base backup or a snapshot of its
 *     files, in epoch seconds; empty if unknown
 * @param isSynchronous whether a commit waits for a standby
 * @param wasStandby whether the server has received another server's WAL since it started
 * @param wasPromotedAsStopped whether the server started as a standby and was promoted without
 *     replaying a commit, which is how Patroni starts a primary that was shut down cleanly
 */
record ServerIdentity(
    String copyId,
    long timeline,
    String crashMark,
    boolean isSynchronous,
    boolean wasStandby,
    boolean wasPromotedAsStopped) {
  private static final Log LOG = Log.of(ServerIdentity.class);

  /** These paths' inodes identify a Derby database. One alone may regain its inode on restore. */
  private static final List<String> DERBY_FILES = List.of("", "seg0/c10.dat", "seg0/c20.dat");

  private static final SqlQuery<String> TABLE_OIDS =
      new SqlQuery<>(
          "SELECT concat(oid, '/', 'heartbeat'::regclass::oid) FROM pg_database WHERE datname = current_database()",
          row -> row.getString(1));

  /** The name of a WAL file begins with its timeline. A crash resets the statistics. */
  private static final String IDENTITY_SQL =
      """
      SELECT (SELECT system_identifier FROM pg_control_system()),
        left(pg_walfile_name(pg_current_wal_lsn()), 8),
        (SELECT concat(extract(epoch FROM stats_reset)) FROM pg_stat_bgwriter),
        pg_last_wal_receive_lsn() IS NOT NULL,
        pg_last_wal_replay_lsn() IS NOT NULL AND pg_last_xact_replay_timestamp() IS NULL""";

  /** Classes of SQL states: the connection is lost, or the server is busy or stops. */
  private static final Pattern TRANSIENT_STATES = Pattern.compile("(08|53|57)...");

  /**
   * Reads the identity. For a managed server that hides its WAL, only the copy id is known.
   *
   * @param isWalHidden true skips the WAL functions, since the server logs each call that it
   *     rejects
   */
  static ServerIdentity of(Connection connection, boolean isWalHidden) throws SQLException {
    if (!SqlDialect.of(connection).isRemote()) {
      return withCopyId(derbyCopyId(connection.getMetaData().getURL()));
    }
    String tableOids = TABLE_OIDS.on(connection).get(0);
    if (isWalHidden) {
      return withCopyId(tableOids);
    }
    try {
      boolean isSynchronous = Replication.of(connection).isSynchronous();
      return new SqlQuery<>(
              IDENTITY_SQL,
              row ->
                  new ServerIdentity(
                      row.getString(1) + "/" + tableOids,
                      Long.parseLong(row.getString(2), 16),
                      row.getString(3),
                      isSynchronous,
                      row.getBoolean(4),
                      row.getBoolean(5)))
          .on(connection)
          .get(0);
    } catch (SQLException e) {
      if (e.getSQLState() == null || TRANSIENT_STATES.matcher(e.getSQLState()).matches()) {
        throw e;
      }
      LOG.trace("The database server does not tell its timeline", e);
      return withCopyId(tableOids);
    }
  }

  boolean hasTimeline() {
    return timeline != 0;
  }

  /** Ignores the system identifier if one side lacks it, as after a grant of the WAL functions. */
  boolean isSameCopyAs(ServerIdentity other) {
    if (hasTimeline() == other.hasTimeline()) {
      return copyId.equals(other.copyId);
    }
    return hasTimeline() ? copyId.endsWith("/" + other.copyId) : other.isSameCopyAs(this);
  }

  /** Whether the server's files existed at that time, and have seen no crash or restore since. */
  boolean isIntactSince(Instant time) {
    return !crashMark.isEmpty() && Double.parseDouble(crashMark) * 1000 < time.toEpochMilli();
  }

  private static ServerIdentity withCopyId(String copyId) {
    return new ServerIdentity(copyId, 0, "", false, false, false);
  }

  /** Identifies the files by inode or creation time, which change when they are restored. */
  private static String derbyCopyId(String url) {
    try {
      Path folder = Path.of(url.replaceFirst("^jdbc:derby:", ""));
      boolean hasInodes = folder.getFileSystem().supportedFileAttributeViews().contains("unix");
      StringJoiner id = new StringJoiner("/");
      for (String file : DERBY_FILES) {
        id.add(
            Files.getAttribute(folder.resolve(file), hasInodes ? "unix:ino" : "creationTime")
                .toString());
      }
      return id.toString();
    } catch (IOException | InvalidPathException e) {
      LOG.trace("The embedded database has no folder", e);
      return "";
    }
  }
}
