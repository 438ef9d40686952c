package org.justonce.platform;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Predicate;

/** Reads the SQL causes of what was thrown. */
final class SqlFailures {

  private SqlFailures() {}

  /** As {@link Database#classify}. */
  static StoreFailure classify(Throwable thrown) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable t = thrown; t != null && seen.add(t); t = t.getCause()) {
      if (t instanceof SQLException e) {
        StoreFailure failure = ofChain(e);
        if (failure != StoreFailure.OTHER) {
          return failure;
        }
      }
    }
    return StoreFailure.OTHER;
  }

  /** Whether one of them has such a SQLState. */
  static boolean hasState(Throwable thrown, Predicate<String> wanted) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable t = thrown; t != null && seen.add(t); t = t.getCause()) {
      for (SQLException e = t instanceof SQLException sql ? sql : null;
          e != null;
          e = e.getNextException()) {
        if (e.getSQLState() != null && wanted.test(SqlDialect.stateOf(e))) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Adds a failure to those of a series of attempts, and says whether the log needs it: it is the
   * first, or the database rejects the statement for a new reason, such as a missing privilege or
   * read-only mode. The many SQLStates of one lost connection are no news.
   *
   * @param series empty at its start; only this method adds to it
   */
  static boolean isNews(Throwable thrown, Set<String> series) {
    boolean first = series.add("");
    return hasState(
            thrown,
            state ->
                (state.startsWith("42") || SqlDialect.takesNoWrites(state)) && series.add(state))
        || first;
  }

  private static StoreFailure ofChain(SQLException thrown) {
    for (SQLException e = thrown; e != null; e = e.getNextException()) {
      if (e instanceof SQLTransientConnectionException
          || e instanceof SQLNonTransientConnectionException
          || e instanceof SQLRecoverableException
          || isOfThePool(e)) {
        return StoreFailure.UNAVAILABLE;
      }
      if (e.getSQLState() != null) {
        StoreFailure failure = SqlDialect.classify(SqlDialect.stateOf(e));
        if (failure != StoreFailure.OTHER) {
          return failure;
        }
      }
    }
    return StoreFailure.OTHER;
  }

  /**
   * The pools of WildFly and Payara give no state when they have no connection. By name, since a
   * server may lack these classes.
   */
  private static boolean isOfThePool(SQLException failure) {
    return failure.getSQLState() == null
        && failure.getCause() != null
        && failure.getCause().getClass().getName().startsWith("jakarta.resource.");
  }
}
