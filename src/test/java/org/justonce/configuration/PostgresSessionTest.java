package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.OnPostgres;

/** Tests the SQL that the servers run on each new connection. */
@OnPostgres
class PostgresSessionTest {

  /** Each row has a duration as it is configured, and as PostgreSQL then shows it. */
  @ParameterizedTest
  @CsvSource({
    "5s, 5s",
    "2m, 2min",
    "1m30s, 90s",
    "1h, 1h",
    "1s500ms, 1500ms",
    "500ms, 500ms",
    "2min, 2min",
    "1d, 1d",
    "5000, 5s",
    "0, 0"
  })
  void durationsMeanTheSameToTheServerAndToPostgres(
      String duration, String setting, DataSource dataSource) throws SQLException {
    try (Connection connection = dataSource.getConnection();
        Statement session = connection.createStatement()) {
      session.execute("SET timezone = 'Europe/Berlin'");
      for (String sql : XmlFile.ofServer("db-postgres.xml").texts("onConnect")) {
        session.execute(
            sql.replace("${justonce.db.lock.timeout}", duration)
                .replace("${justonce.db.abandon.timeout}", duration));
      }
      assertThat(show(session, "lock_timeout")).isEqualTo(setting);
      assertThat(show(session, "idle_in_transaction_session_timeout")).isEqualTo(setting);
      assertThat(show(session, "timezone")).isEqualTo("UTC");
    }
  }

  @ParameterizedTest
  @CsvSource({"off, on", "local, on", "remote_write, on", "on, on", "remote_apply, remote_apply"})
  void eachServerCommitsDurablyAndKeepsAStrongerValue(
      String configured, String used, DataSource dataSource) throws IOException, SQLException {
    for (ServerDatabase server : ServerDatabase.values()) {
      try (Connection connection = dataSource.getConnection();
          Statement session = connection.createStatement()) {
        session.execute("SET synchronous_commit = " + configured);
        for (String sql : server.sessionSql()) {
          session.execute(sql);
        }
        assertThat(show(session, "synchronous_commit")).as("%s", server).isEqualTo(used);
      }
    }
  }

  private static String show(Statement session, String setting) throws SQLException {
    try (ResultSet row = session.executeQuery("SHOW " + setting)) {
      row.next();
      return row.getString(1);
    }
  }
}
