package org.justonce.log;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.SystemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javax.net.ssl.SSLHandshakeException;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.LoggedLines;
import org.justonce.platform.Log;

/** Tests which lines an outage leaves in the log, and that defects keep their stack traces. */
class OutageLogTest {

  private final Exception lost =
      new PersistenceException(new SQLException("Connection reset\nDetail", "08006"));

  @AutoClose private final LoggedLines lines = new LoggedLines(OutageLogTest.class);
  private final Log log = Log.of(OutageLogTest.class);

  @Test
  void anOutageNamesEachCauseOnceAndEndsWithItsDuration() {
    AtomicLong now = new AtomicLong();
    Outage outage = new Outage("The store", now::get);
    try (LoggedLines outages = new LoggedLines(Outage.class)) {
      outage.worked("relay");
      outage.failed("relay", "No route to port 5432");
      outage.failed("purge", "No route to port 5433");
      outage.failed("relay", "Wrong password");
      outage.worked("relay");
      now.set(Duration.ofSeconds(34).toNanos());
      outage.worked("purge");
      outage.failed("relay", "Wrong password");

      assertThat(outages.messages())
          .containsExactly(
              "The store is unavailable: No route to port 5432",
              "The store is still unavailable: Wrong password",
              "The store is available again after 34 s",
              "The store is unavailable: Wrong password");
    }
  }

  @Test
  void similarWarningsOfAnOutageAreOneLineWithoutAStackTrace() {
    log.warn("Cannot deliver 7", lost);
    log.warn("Cannot deliver " + UUID.randomUUID(), lost);
    log.warn("A commit failed", new HeuristicMixedException());

    assertThat(lines.messages())
        .containsExactly(
            "Cannot deliver 7. Cause: SQLState 08006, Connection reset",
            "A commit failed. Cause: jakarta.transaction.HeuristicMixedException");
    assertThat(lines.records()).allMatch(line -> line.getThrown() == null);
  }

  /** Payara keeps only the text of the driver's exception. */
  @Test
  void aConnectionThatPayaraLosesDuringACommitIsOneLineWithoutAStackTrace() {
    String cause = "jakarta.resource.spi.LocalTransactionException: An I/O error occurred";
    log.warn("A commit failed", new SystemException().initCause(new XAException(cause)));

    assertThat(lines.messages())
        .containsExactly("A commit failed. Cause: javax.transaction.xa.XAException: " + cause);
    assertThat(lines.records()).allMatch(line -> line.getThrown() == null);
  }

  /** Requests wait in vain for the locks of a commit that hangs, as before a failover. */
  @Test
  void lockTimeoutsAreOneLineWithoutAStackTrace() {
    Exception timeout = new PersistenceException(new SQLException("Lock timeout", "55P03"));
    log.warn("Cannot deliver 7", timeout);
    log.warn("Cannot deliver 8", timeout);

    assertThat(lines.messages())
        .containsExactly("Cannot deliver 7. Cause: SQLState 55P03, Lock timeout");
    assertThat(lines.records()).allMatch(line -> line.getThrown() == null);
  }

  @Test
  void eachErrorIsWrittenSinceACallerHasItsId() {
    log.error("Operation failed: 1", lost);
    log.error("Operation failed: 2", lost);

    assertThat(lines.records()).hasSize(2);
  }

  @Test
  void otherFailuresKeepTheirStackTracesEachTime() {
    for (Exception failure :
        List.of(
            new NullPointerException(),
            new UncheckedIOException(new IOException("No such file")),
            new InvalidDestinationRuntimeException("No such queue"),
            new SQLException("No such column", "42703"),
            new SQLException("Statement timeout", "57014"))) {
      log.warn("It failed", failure);
    }

    assertThat(lines.records()).hasSize(5).allMatch(line -> line.getThrown() != null);
  }

  @Test
  void aCondensedLogShortensAClosedConnectionButNotARejectedStatement() {
    String name = OutageLogTest.class.getName();
    Log.condense(name);
    try {
      Logger server = Logger.getLogger(name);
      server.log(Level.SEVERE, "No rollback", new SQLException("Closed", "08003"));
      server.log(Level.SEVERE, "No commit", new SQLException("Duplicate", "23505"));
    } finally {
      Log.leaveNothingOut(name);
    }

    assertThat(lines.messages())
        .containsExactly("No rollback. Cause: SQLState 08003, Closed", "No commit");
    assertThat(lines.records().get(0).getThrown()).isNull();
    assertThat(lines.records().get(1).getThrown()).hasMessage("Duplicate");
  }

  @Test
  void aCondensedLogKeepsEachCauseAndItsOtherFilter() {
    String name = OutageLogTest.class.getName();
    Logger client = Logger.getLogger(name);
    Log.leaveOut(name, ArithmeticException.class);
    Log.condense(name);
    try {
      for (int port = 1; port <= 2; port++) {
        client.warning("AMQ212037: Failure at port " + port);
        client.warning("AMQ212040: Failure at port " + port);
        client.log(Level.SEVERE, "No connection", new SSLHandshakeException("Untrusted"));
        client.log(Level.SEVERE, "Left out", new ArithmeticException());
        client.log(Level.SEVERE, "A defect", new NullPointerException());
      }
      LogRecord askedTwice = new LogRecord(Level.WARNING, "Asked twice");
      assertThat(client.getFilter().isLoggable(askedTwice)).isTrue();
      assertThat(client.getFilter().isLoggable(askedTwice)).isTrue();
    } finally {
      Log.leaveNothingOut(name);
    }

    assertThat(lines.messages())
        .containsExactly(
            "AMQ212037: Failure at port 1",
            "AMQ212040: Failure at port 1",
            "No connection. Cause: javax.net.ssl.SSLHandshakeException: Untrusted",
            "A defect",
            "A defect");
    assertThat(lines.records())
        .filteredOn(line -> line.getThrown() != null)
        .extracting(LogRecord::getMessage)
        .containsExactly("A defect", "A defect");
  }
}
