package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mysql.cj.jdbc.MysqlDataSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.justonce.it.rig.JdbcRows;
import org.justonce.it.rig.Ports;
import org.justonce.it.rig.ProcessEnd;
import org.justonce.it.rig.ServerFolder;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * A MariaDB or MySQL server process on loopback. It runs the installed {@code mariadbd}, or the
 * {@code mysqld} that the property {@code justonce.test.mysqld} names.
 */
public final class MySqlServer implements AutoCloseable {

  private final String kind;
  private final int port = Ports.free();
  private final Process process;

  /** Starts a server of the kind {@code mariadb} or {@code mysql}. */
  public MySqlServer(String kind) {
    this.kind = kind;
    try {
      Path folder =
          Files.createTempDirectory(Files.createDirectories(ServerFolder.ofTests()), kind)
              .toAbsolutePath();
      String mysqld = System.getProperty("justonce.test.mysqld", "mysqld");
      Process install =
          kind.equals("mariadb")
              ? start(
                  folder,
                  "mariadb-install-db",
                  "--auth-root-authentication-method=normal",
                  "--skip-test-db")
              : start(folder, mysqld, "--initialize-insecure");
      assertThat(install.onExit().join().exitValue()).as("see " + folder).isZero();
      process =
          start(
              folder,
              kind.equals("mariadb") ? "mariadbd" : mysqld,
              "--bind-address=127.0.0.1",
              "--port=" + port,
              "--socket=socket",
              "--loose-mysqlx=OFF",
              "--default-time-zone=+00:00",
              "--innodb-lock-wait-timeout=10");
      await("see " + folder)
          .atMost(Duration.ofMinutes(2))
          .failFast(() -> !process.isAlive())
          .ignoreExceptions()
          .untilAsserted(() -> dataSource("mysql").getConnection().close());
    } catch (IOException e) {
      throw new UncheckedIOException(kind + " has to be installed", e);
    }
  }

  private static Process start(Path folder, String program, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                program,
                "--no-defaults",
                "--datadir=" + folder.resolve("data"),
                "--user=" + System.getProperty("user.name")));
    command.addAll(List.of(options));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
        .start();
  }

  /** Creates an empty database, whose connections use READ COMMITTED. */
  public DataSource create(String name) {
    new JdbcRows(dataSource("mysql")).run("CREATE DATABASE " + name);
    return dataSource(name);
  }

  public String url(String database) {
    return "jdbc:%s://127.0.0.1:%d/%s?user=root&sslMode=%s"
        .formatted(kind, port, database, kind.equals("mysql") ? "DISABLED" : "disable");
  }

  private DataSource dataSource(String database) {
    if (kind.equals("mysql")) {
      MysqlDataSource source = new MysqlDataSource();
      source.setUrl(url(database) + "&sessionVariables=transaction_isolation='READ-COMMITTED'");
      return source;
    }
    try {
      return new MariaDbDataSource(url(database) + "&transactionIsolation=READ-COMMITTED");
    } catch (SQLException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @Override
  public void close() {
    ProcessEnd.kill(process);
  }
}
