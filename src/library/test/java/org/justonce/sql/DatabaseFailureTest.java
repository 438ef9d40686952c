package org.justonce.sql;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.PersistenceException;
import jakarta.resource.ResourceException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.dialect.SqlDialect;
import org.justonce.dialect.SqlFailures;
import org.justonce.dialect.StoreFailure;
import org.justonce.platform.Database;

class DatabaseFailureTest {

  private final Database database = new Database();

  /**
   * PostgreSQL: serialization failure, deadlock, lock timeout. Derby: deadlock, lock timeouts, a
   * race of its planner.
   */
  @ParameterizedTest
  @ValueSource(strings = {"40001", "40P01", "55P03", "40XL1", "40XL2", "XJ001"})
  void locksAndDeadlocksMeanBusy(String sqlState) {
    assertThat(SqlDialect.classify(sqlState)).isEqualTo(StoreFailure.BUSY);
    assertThat(database.classify(new SQLException("x", sqlState))).isEqualTo(StoreFailure.BUSY);
  }

  /**
   * PostgreSQL: broken connections, shutdowns, idle timeout, no slot, no memory, no connections
   * taken, no such database, changed password, a broken file. Derby: not booted, down, frozen, a
   * file that cannot be read, a log that cannot be written.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "08000", "08001", "08003", "08004", "08006", "08007", "57P01", "57P02", "57P03", "57P04",
        "57P05", "53300", "53200", "55000", "3D000", "28P01", "28000", "58030", "XJ040", "XJ004",
        "XJ015", "40XT6", "XSDG0", "XSDG3", "XSLA1", "XSLA2", "XSLAA", "XSLAJ"
      })
  void aLostOrRefusedConnectionMeansUnavailable(String sqlState) {
    assertThat(SqlDialect.classify(sqlState)).isEqualTo(StoreFailure.UNAVAILABLE);
    SQLException failure = new SQLException("x", sqlState);
    assertThat(database.classify(failure)).isEqualTo(StoreFailure.UNAVAILABLE);
    assertThat(database.isNoFaultOfTheWork(failure)).isFalse();
  }

  /**
   * A full disk, a read-only database, and the time limits of an administrator; PostgreSQL's first.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "53100", "25006", "57014", "25P03", "25P04", "XSDG1", "XSLA0", "XSLA4", "25502", "XCL52"
      })
  void whatAnAdministratorHasToMendIsUnavailableAndNoFaultOfTheWork(String sqlState) {
    PersistenceException failure = new PersistenceException(new SQLException("x", sqlState));
    assertThat(database.classify(failure)).isEqualTo(StoreFailure.UNAVAILABLE);
    assertThat(database.isNoFaultOfTheWork(failure)).isTrue();
  }

  /** So says Derby when the disk of its log is full in the middle of a transaction. */
  @Test
  void aFullDiskIsFoundBehindAFailureOfTheLog() {
    SQLException failure = new SQLException("cannot be applied", "XSLA1");
    failure.setNextException(new SQLException("the disk is full", "XSLA4"));
    assertThat(database.takesNoWrites(new PersistenceException(failure))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"23505", "23514", "23513", "42601", "42X01", "22001", "25P02", "", "00000"})
  void anythingElseIsADefect(String sqlState) {
    assertThat(SqlDialect.classify(sqlState)).isEqualTo(StoreFailure.OTHER);
    assertThat(database.classify(new SQLException("x", sqlState))).isEqualTo(StoreFailure.OTHER);
  }

  static Stream<SQLException> connectionFailures() {
    return Stream.of(
        new SQLTransientConnectionException("pool"),
        new SQLNonTransientConnectionException("refused"),
        new SQLRecoverableException("gone"));
  }

  @ParameterizedTest
  @MethodSource("connectionFailures")
  void aConnectionFailureIsKnownByItsClassToo(SQLException failure) {
    assertThat(database.classify(new PersistenceException(failure)))
        .isEqualTo(StoreFailure.UNAVAILABLE);
  }

  @Test
  void theFailureIsFoundAmongTheCauses() {
    Throwable failure =
        new RuntimeException(
            new PersistenceException(
                new SQLException("outer", (String) null, new SQLException("inner", "40P01"))));
    assertThat(database.classify(failure)).isEqualTo(StoreFailure.BUSY);
  }

  @Test
  void theFailureIsFoundAmongTheNextExceptionsOfABatch() {
    SQLException batch = new BatchUpdateException("batch", "23000", 0, new int[0]);
    batch.setNextException(new SQLException("statement", "55P03"));
    assertThat(database.classify(new PersistenceException(batch))).isEqualTo(StoreFailure.BUSY);
  }

  @Test
  void whatIsNoFailureOfTheDatabaseIsADefect() {
    assertThat(database.classify(null)).isEqualTo(StoreFailure.OTHER);
    assertThat(database.classify(new IllegalStateException("40001"))).isEqualTo(StoreFailure.OTHER);
    assertThat(database.classify(new PersistenceException("no cause")))
        .isEqualTo(StoreFailure.OTHER);
  }

  @Test
  void causesThatGoRoundInCirclesAreNoTrap() {
    RuntimeException first = new RuntimeException("first");
    RuntimeException second = new RuntimeException("second", first);
    first.initCause(second);
    assertThat(database.classify(first)).isEqualTo(StoreFailure.OTHER);
  }

  @Test
  void aPoolWithoutAConnectionIsUnavailableThoughItGivesNoState() {
    assertThat(SqlFailures.classify(new SQLException(new ResourceException("none is free"))))
        .isEqualTo(StoreFailure.UNAVAILABLE);
    assertThat(SqlFailures.classify(new SQLException(new IllegalStateException())))
        .isEqualTo(StoreFailure.OTHER);
  }
}
