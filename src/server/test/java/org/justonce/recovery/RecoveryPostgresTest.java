package org.justonce.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.Statement;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnPostgres;

/** Tests the detection of a database restore on PostgreSQL. */
@OnPostgres
class RecoveryPostgresTest extends RecoveryContract {
  @Test
  void tablesThatAreCreatedAnewAsFromADumpAreARestore() throws Exception {
    assertThatTablesFromADumpAreARestore();
  }

  private void assertThatTablesFromADumpAreARestore() throws Exception {
    newDetector().check(true);
    database.execute(
        """
        CREATE TABLE dumped AS TABLE heartbeat;
        DROP TABLE heartbeat;
        ALTER TABLE dumped RENAME TO heartbeat""");
    assertThat(newDetector().check(true)).isOne();
  }

  @Test
  void aRestoreIsDetectedWithoutAccessToTheWalPosition() throws Exception {
    database.execute("ALTER FUNCTION pg_current_wal_lsn RENAME TO hidden");
    try {
      assertThat(newDetector().check(true)).isZero();
      assertThat(database.number("SELECT timeline FROM heartbeat")).isZero();
      assertThatTablesFromADumpAreARestore();
    } finally {
      database.execute("ALTER FUNCTION hidden RENAME TO pg_current_wal_lsn");
    }
  }

  @Test
  void aForbiddenFunctionIsCalledOnceAndAgainWhenAnotherNodeCanCallIt() throws Exception {
    RecoveryDetector node = newDetector();
    node.check(true);
    database.execute(
        """
        CREATE SEQUENCE rejected_calls;
        ALTER FUNCTION pg_current_wal_lsn RENAME TO hidden;
        CREATE FUNCTION pg_catalog.pg_current_wal_lsn() RETURNS pg_lsn LANGUAGE plpgsql AS
          'BEGIN PERFORM nextval(''rejected_calls''); RAISE insufficient_privilege; END'""");
    try {
      for (int i = 0; i < 5; i++) {
        assertThat(node.check(true)).as("recoveries after the right is revoked").isZero();
      }
      assertThat(database.number("SELECT last_value FROM rejected_calls")).isOne();
      assertThat(node.isLimited()).isTrue();
    } finally {
      database.execute(
          """
          DROP SEQUENCE rejected_calls;
          ALTER FUNCTION pg_current_wal_lsn RENAME TO rejecting;
          DROP FUNCTION rejecting;
          ALTER FUNCTION hidden RENAME TO pg_current_wal_lsn""");
    }
    assertThat(newDetector().check(true)).as("recoveries after the right is granted").isZero();
    assertThat(node.check(true)).isZero();
    assertThat(node.isLimited()).isFalse();
  }

  @Test
  void aRoleWithoutPrivilegesCanReadTheServerIdentity() throws Exception {
    String role = "role_" + UUID.randomUUID().toString().replace("-", "");
    try (Connection connection = database.dataSource().getConnection();
        Statement statement = connection.createStatement()) {
      ServerIdentity superuserView = ServerIdentity.of(connection, false);
      connection.setAutoCommit(false);
      statement.execute("CREATE ROLE %1$s; SET LOCAL ROLE %1$s".formatted(role));
      assertThat(ServerIdentity.of(connection, false)).isEqualTo(superuserView);
      assertThat(superuserView.timeline()).isOne();
      connection.rollback();
    }
  }
}
