package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.OnPostgres;
import org.justonce.it.rig.DeadHost;
import org.justonce.it.rig.TcpProxy;
import org.justonce.node.schema.DatabaseCheck;
import org.justonce.node.schema.MigrateCommand;
import org.justonce.setting.CheckReport;
import org.justonce.setting.CheckSettings;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Tests that each server and command finds a primary that is 3 ms away, after hosts that failed.
 */
@OnPostgres
@Tag("landing")
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DatabaseHostsTest {

  private static final Duration DISTANCE = Duration.ofMillis(3);

  private final ProxySelector originalSelector = ProxySelector.getDefault();
  private TcpProxy primary;
  private String database;

  /**
   * A proxy delays the data, but the kernel completes the TCP handshake at once. So the handshake's
   * time passes in the proxy selector, which a socket asks within its connect timeout.
   */
  @BeforeEach
  void moveThePrimaryAway(DataSource dataSource) throws SQLException {
    PGSimpleDataSource direct = dataSource.unwrap(PGSimpleDataSource.class);
    database = direct.getDatabaseName();
    primary = TcpProxy.to(direct.getPortNumbers()[0]);
    primary.delay(DISTANCE);
    ProxySelector.setDefault(
        new ProxySelector() {
          @Override
          public List<Proxy> select(URI address) {
            LockSupport.parkNanos(DISTANCE.toNanos());
            return List.of(Proxy.NO_PROXY);
          }

          @Override
          public void connectFailed(URI address, SocketAddress proxy, IOException failure) {}
        });
  }

  @AfterEach
  void restoreTheNetwork() {
    ProxySelector.setDefault(originalSelector);
    primary.close();
  }

  private Connection connect(ServerDatabase server, String sslMode, DeadHost... before)
      throws IOException, SQLException {
    StringBuilder hosts = new StringBuilder();
    for (DeadHost host : before) {
      hosts.append("127.0.0.1:").append(host.port()).append(',');
    }
    return DriverManager.getConnection(
        "jdbc:postgresql://%s127.0.0.1:%d/%s?user=postgres&sslmode=%s&%s"
            .formatted(hosts, primary.port(), database, sslMode, server.parameters()));
  }

  @ParameterizedTest
  @CsvSource({"LIBERTY, prefer", "LIBERTY, disable", "WILDFLY, prefer", "PAYARA, prefer"})
  void aServerConnectsAfterAHostThatDropsPacketsAndOneThatIsFrozen(
      ServerDatabase server, String sslMode) throws IOException, SQLException {
    try (DeadHost dropping = DeadHost.droppingPackets();
        DeadHost frozen = DeadHost.frozen();
        Connection connection = connect(server, sslMode, dropping, frozen)) {
      assertThat(connection.isValid(0)).isTrue();
    }
  }

  @Test
  void aStatementMayTakeLongerThanAConnection() throws IOException, SQLException {
    try (Connection connection = connect(ServerDatabase.LIBERTY, "prefer");
        Statement statement = connection.createStatement()) {
      assertThat(statement.execute("SELECT pg_sleep(2.2)")).isTrue();
    }
  }

  @Test
  void migrateFindsThePrimary() throws IOException, SQLException {
    try (DeadHost dropping = DeadHost.droppingPackets();
        DeadHost frozen = DeadHost.frozen()) {
      assertThat(MigrateCommand.run(settings(dropping, frozen), true)).isNotEmpty();
    }
  }

  @Test
  void checkFindsThePrimary() throws IOException {
    List<String> lines = new ArrayList<>();
    try (DeadHost dropping = DeadHost.droppingPackets();
        DeadHost frozen = DeadHost.frozen()) {
      new DatabaseCheck().run(settings(dropping, frozen), new CheckReport(lines::add));
    }

    assertThat(lines)
        .anyMatch(line -> line.contains(primary.port() + ": logged in to the primary"));
    assertThat(lines).filteredOn(line -> line.matches("warning.*timed out.*")).hasSize(2);
  }

  private CheckSettings settings(DeadHost first, DeadHost second) {
    return new CheckSettings(
        Map.of(
            "JUSTONCE_DB_KIND",
            "postgres",
            "JUSTONCE_DB_HOST",
            "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1".formatted(first.port(), second.port()),
            "JUSTONCE_DB_PORT",
            String.valueOf(primary.port()),
            "JUSTONCE_DB_NAME",
            database,
            "JUSTONCE_DB_USER",
            "postgres",
            "JUSTONCE_DB_PASSWORD",
            "trusted"));
  }
}
