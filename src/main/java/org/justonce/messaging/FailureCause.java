package org.justonce.messaging;

import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;

/**
 * Why an attempt has failed, in the words of the database where it has said any.
 *
 * @param kind equal for the failures that one log line stands for
 * @param text one line, without the details that may quote a row
 * @param isMissingPrivilege whether the database user may not use a table
 */
record FailureCause(String kind, String text, boolean isMissingPrivilege) {

  /** SQLStates of PostgreSQL, of Derby for a table and a column, and of H2. */
  private static final Set<String> DENIED = Set.of("42501", "42500", "42502", "90096");

  /** MariaDB and MySQL, for a table and a column; their SQLState is that of a syntax error. */
  private static final Set<Integer> DENIED_CODES = Set.of(1142, 1143);

  /** By the innermost exception with a SQLState, else by the innermost of all. */
  static FailureCause of(Throwable failure) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Throwable innermost = failure;
    SQLException stated = null;
    for (Throwable t = failure; t != null && seen.add(t); t = behind(t)) {
      innermost = t;
      if (t instanceof SQLException e && e.getSQLState() != null) {
        stated = e;
      }
    }
    if (stated == null) {
      return new FailureCause(
          innermost.getClass().getName(), firstLine(innermost.toString()), false);
    }
    String state = stated.getSQLState();
    String text = firstLine(stated.getMessage()) + " (SQLState " + state + ")";
    boolean denied = DENIED.contains(state) || DENIED_CODES.contains(stated.getErrorCode());
    // Class 42 names a table; other texts differ by port or process. A policy rejects one row only.
    return new FailureCause(
        state.startsWith("42") ? text : state,
        text,
        denied && !text.contains("row-level security"));
  }

  private static Throwable behind(Throwable failure) {
    return failure instanceof SQLException e && e.getNextException() != null
        ? e.getNextException()
        : failure.getCause();
  }

  private static String firstLine(String text) {
    return Objects.toString(text, "").lines().findFirst().orElse("");
  }
}
