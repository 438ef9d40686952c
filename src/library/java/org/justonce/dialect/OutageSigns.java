package org.justonce.dialect;

import jakarta.transaction.HeuristicMixedException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Tells the exceptions of an outage from those of a defect. An outage is logged in one line,
 * without a stack trace, and a problem's detail says so. JMS classes are matched by name, since a
 * server may lack them.
 */
public final class OutageSigns {

  /**
   * How JMS and Artemis' client report a connection that is lost or cannot be made. The last is a
   * connection that is closed at once, as by a proxy.
   */
  private static final Pattern LOST_CONNECTION =
      Pattern.compile(
          "jakarta\\.jms\\.IllegalState|[\\w.]+\\.ActiveMQ(NotConnected|ConnectionTimedOut|Disconnected"
              + "|RemoteDisconnect|UnBlocked|ObjectClosed|TransactionOutcomeUnknown)Exception"
              + "|java\\.lang\\.IllegalStateException: No ActiveMQChannelHandler");

  /**
   * PostgreSQL's states for an object that is not in the required state, such as a published table
   * without a replica identity, for {@code temp_file_limit}, and for a missing or broken file.
   */
  private static final Pattern STATE_OF_ONE_OBJECT = Pattern.compile("55000|53400|58...");

  /** With these severities, the same states end the session or reject a new one. */
  private static final Pattern END_OF_SESSION = Pattern.compile("\\b(FATAL|PANIC):");

  private OutageSigns() {}

  /** Whether a working database has rejected a statement with a state that an outage also has. */
  public static boolean isOfOneStatement(Throwable thrown) {
    return SqlFailures.hasState(thrown, STATE_OF_ONE_OBJECT.asMatchPredicate())
        && causes(thrown).stream().noneMatch(t -> END_OF_SESSION.matcher(t.toString()).find());
  }

  /** A statement that exceeds a time limit is no outage: its stack trace shows which one it is. */
  public static boolean ofDatabase(Throwable thrown) {
    if (SqlFailures.classify(thrown) == StoreFailure.UNAVAILABLE) {
      return !SqlFailures.hasState(thrown, SqlDialect::isTimeLimit) && !isOfOneStatement(thrown);
    }
    return causes(thrown).stream().anyMatch(OutageSigns::isInterruptedCompletion)
        && !ofBroker(thrown);
  }

  /**
   * This is all that Open Liberty and Payara say of a connection that is lost during a commit or a
   * rollback.
   */
  private static boolean isInterruptedCompletion(Throwable cause) {
    return cause instanceof HeuristicMixedException
        || cause.toString().contains("XAException: jakarta.resource.spi.LocalTransactionException");
  }

  public static boolean ofBroker(Throwable thrown) {
    return isLostConnection(thrown)
        && causes(thrown).stream().anyMatch(t -> t.getClass().getName().startsWith("jakarta.jms."));
  }

  public static boolean isLostConnection(Throwable thrown) {
    return causes(thrown).stream()
        .anyMatch(
            t -> t instanceof IOException || LOST_CONNECTION.matcher(t.toString()).lookingAt());
  }

  /** The first line of the database's own error, or else of the root cause. */
  public static String describe(Throwable thrown) {
    List<Throwable> causes = causes(thrown);
    String text = causes.get(causes.size() - 1).toString();
    for (Throwable cause : causes) {
      if (cause instanceof SQLException e && e.getSQLState() != null) {
        text = "SQLState " + e.getSQLState() + ", " + e.getMessage();
      }
    }
    return text.lines().findFirst().orElse("");
  }

  private static List<Throwable> causes(Throwable thrown) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable t = thrown; t != null && !causes.contains(t); t = t.getCause()) {
      causes.add(t);
    }
    return causes;
  }
}
