package org.justonce.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.Proxies;
import org.justonce.fixture.TestDatabase;
import org.justonce.platform.SqlChange;

/**
 * Open Liberty caches a statement only if no result follows the current one when it is closed.
 * Otherwise the driver and PostgreSQL parse and plan it anew for each call.
 */
@OnPostgres
class StatementReuseTest {

  private static final String INSERT = "INSERT INTO product (sku) VALUES (?)";
  private static final String UPDATE = "UPDATE product SET available = 1 WHERE sku = ?";
  private static final Duration WAIT = Duration.ofSeconds(1);

  private final List<Boolean> reusable = new ArrayList<>();

  private Connection watched(Connection connection) {
    return Proxies.of(
        Connection.class,
        (_, method, arguments) -> {
          Object result = method.invoke(connection, arguments);
          return result instanceof PreparedStatement statement ? watched(statement) : result;
        });
  }

  private PreparedStatement watched(PreparedStatement statement) {
    return Proxies.of(
        PreparedStatement.class,
        (_, method, arguments) -> {
          if (method.getName().equals("close")) {
            reusable.add(!statement.getMoreResults() && statement.getUpdateCount() == -1);
          }
          return method.invoke(statement, arguments);
        });
  }

  @Test
  void statementsThatShareARoundTripCanBeCached(TestDatabase database) throws SQLException {
    SqlDialect dialect = new PostgresDialect();
    try (Connection connection = watched(database.dataSource().getConnection())) {
      connection.setAutoCommit(false);
      dialect.claimByInsert(connection, INSERT, WAIT, "tea");
      dialect.claimByUpdate(connection, UPDATE, WAIT, "tea");
      dialect.insertAndLook(connection, SqlChange.of(INSERT, "tea"), "SELECT 1");
      dialect.executeTogether(
          connection, List.of(SqlChange.of(UPDATE, "a"), SqlChange.of(UPDATE, "b")));
      dialect.executeForEach(connection, "DELETE FROM outbox WHERE 1 = 1", List.of("a"));
      dialect.purge(
          connection, new PurgeRule("outbox", List.of("id"), "sent_at", WAIT, "1 = 1"), null, 1);
      connection.rollback();
    }

    assertThat(reusable).hasSize(6).containsOnly(true);
  }
}
