package org.justonce.messaging.retry;

import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;

/**
 * The cause of a failed delivery attempt, with the database's error message if there is one.
 *
 * @param kind a grouping key: failures of the same kind are logged once
 * @param text the first line of the error message; later lines may quote a row's data
 * @param isMissingPrivilege whether the database user may not use a table
 */
record FailureCause(String kind, String text, boolean isMissingPrivilege) {

  /** The "permission denied" states of PostgreSQL, Derby (table and column) and H2. */
  private static final Set<String> DENIED_STATES = Set.of("42501", "42500", "42502", "90096");

  /** The "permission denied" codes of MariaDB and MySQL, whose SQLState means a syntax error. */
  private static final Set<Integer> DENIED_CODES = Set.of(1142, 1143);

  /** Describes the innermost exception that has a SQLState, or else the root cause. */
  static FailureCause of(Throwable failure) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Throwable innermost = failure;
    SQLException sqlFailure = null;
    for (Throwable t = failure; t != null && seen.add(t); t = nextCause(t)) {
      innermost = t;
      if (t instanceof SQLException e && e.getSQLState() != null) {
        sqlFailure = e;
      }
    }
    if (sqlFailure == null) {
      return new FailureCause(
          innermost.getClass().getName(), firstLine(innermost.toString()), false);
    }
    String state = sqlFailure.getSQLState();
    String text = firstLine(sqlFailure.getMessage()) + " (SQLState " + state + ")";
    boolean denied =
        DENIED_STATES.contains(state) || DENIED_CODES.contains(sqlFailure.getErrorCode());
    // SQLStates 42xxx are grouped by text, which names the table. Other texts vary by port or PID.
    // A row-level security policy rejects only one row, so it is not a missing privilege.
    return new FailureCause(
        state.startsWith("42") ? text : state,
        text,
        denied && !text.contains("row-level security"));
  }

  private static Throwable nextCause(Throwable failure) {
    return failure instanceof SQLException e && e.getNextException() != null
        ? e.getNextException()
        : failure.getCause();
  }

  private static String firstLine(String text) {
    return Objects.toString(text, "").lines().findFirst().orElse("");
  }
}
