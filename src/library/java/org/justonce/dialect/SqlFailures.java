package org.justonce.dialect;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Predicate;

/** Classifies a failure by the {@link SQLException}s among its causes. */
public final class SqlFailures {

  private SqlFailures() {}

  /** Returns BUSY (a lock conflict) or UNAVAILABLE if any SQL cause says so, and else OTHER. */
  public static StoreFailure classify(Throwable thrown) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable t = thrown; t != null && seen.add(t); t = t.getCause()) {
      if (t instanceof SQLException e) {
        StoreFailure failure = classifyChain(e);
        if (failure != StoreFailure.OTHER) {
          return failure;
        }
      }
    }
    return StoreFailure.OTHER;
  }

  /** Whether any SQL cause has a matching SQLState. */
  public static boolean hasState(Throwable thrown, Predicate<String> matches) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable t = thrown; t != null && seen.add(t); t = t.getCause()) {
      for (SQLException e = t instanceof SQLException sql ? sql : null;
          e != null;
          e = e.getNextException()) {
        if (e.getSQLState() != null && matches.test(SqlDialect.stateOf(e))) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Records a failure in a series of attempts, and returns whether to log it: it is the first, or
   * the database rejects the statement for a new reason, such as a missing privilege or read-only
   * mode. The varying SQLStates of a lost connection do not count as new reasons.
   *
   * @param seenReasons the reasons so far; initially empty, and only this method adds to it
   */
  public static boolean recordIfNew(Throwable thrown, Set<String> seenReasons) {
    boolean isFirst = seenReasons.add("");
    return hasState(
            thrown,
            state ->
                (state.startsWith("42") || SqlDialect.takesNoWrites(state))
                    && seenReasons.add(state))
        || isFirst;
  }

  private static StoreFailure classifyChain(SQLException thrown) {
    for (SQLException e = thrown; e != null; e = e.getNextException()) {
      if (e instanceof SQLTransientConnectionException
          || e instanceof SQLNonTransientConnectionException
          || e instanceof SQLRecoverableException
          || isPoolFailure(e)) {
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
   * The pools of WildFly and Payara set no SQLState when they have no connection. The cause is
   * matched by class name, since a server may lack these classes.
   */
  private static boolean isPoolFailure(SQLException failure) {
    return failure.getSQLState() == null
        && failure.getCause() != null
        && failure.getCause().getClass().getName().startsWith("jakarta.resource.");
  }
}
