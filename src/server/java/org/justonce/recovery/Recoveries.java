package org.justonce.recovery;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.platform.Database;
import org.justonce.sql.ListQuery;
import org.justonce.sql.StoredInstant;

/** The store of detected recoveries: database restores and failovers that may have lost commits. */
@ApplicationScoped
public class Recoveries {
  private static final int MAX_LISTED = 50;

  private static final String SELECT =
      "SELECT id, cause, complete_until, noticed_at, hold_until, checked_at, checked_by FROM recovery";

  private Database database;

  /** For the container. */
  Recoveries() {}

  @Inject
  public Recoveries(Database database) {
    this.database = database;
  }

  /** Up to 50 recoveries: those awaiting an operator first, then newest. Transaction: required. */
  @Transactional
  public List<Recovery> list() {
    return new ListQuery(SELECT)
        .orderBy("CASE WHEN checked_at IS NULL THEN 0 ELSE 1 END", "noticed_at DESC")
        .rows(database, Recoveries::readRow, MAX_LISTED);
  }

  /** Transaction: required. */
  @Transactional
  public Optional<Recovery> find(String id) {
    return new ListQuery(SELECT).and("id = ?", id).firstRow(database, Recoveries::readRow);
  }

  /**
   * Records that an operator has checked the recovery, which lets unpaid orders expire again.
   *
   * <p>Transaction: mandatory.
   *
   * @return false if the recovery was already checked, or does not exist
   */
  public boolean markChecked(String id, String operator) {
    return database.execute(
            "UPDATE recovery SET checked_at = CURRENT_TIMESTAMP, checked_by = ? WHERE id = ? AND checked_at IS NULL",
            operator,
            id)
        == 1;
  }

  /**
   * Orders that were placed up to this time must not expire now, since their payments may be lost.
   *
   * <p>Transaction: mandatory.
   *
   * @return the epoch if expiry is not suspended
   */
  public Instant expirySuspendedUpTo() {
    return new ListQuery("SELECT noticed_at FROM recovery")
        .and("checked_at IS NULL AND hold_until > CURRENT_TIMESTAMP")
        .orderBy("noticed_at DESC")
        .firstRow(database, row -> StoredInstant.of(row.getTimestamp(1)))
        .orElse(Instant.EPOCH);
  }

  /** The recoveries that were noticed after this time, oldest first. Transaction: required. */
  @Transactional
  public List<Recovery> noticedAfter(Instant time) {
    return database.read(
        SELECT + " WHERE noticed_at > ? ORDER BY noticed_at",
        Recoveries::readRow,
        Timestamp.from(time));
  }

  private static Recovery readRow(ResultSet row) throws SQLException {
    return new Recovery(
        row.getString("id"),
        Recovery.Cause.valueOf(row.getString("cause")),
        StoredInstant.of(row.getTimestamp("complete_until")),
        StoredInstant.of(row.getTimestamp("noticed_at")),
        StoredInstant.of(row.getTimestamp("hold_until")),
        StoredInstant.of(row.getTimestamp("checked_at")),
        row.getString("checked_by"));
  }
}
