package org.justonce.it.rig;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Rows;
import org.justonce.node.schema.SchemaMigration;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * One database on the tests' PostgreSQL. Application servers connect to the host and port; tests
 * use the data source, as the superuser.
 */
public record PostgresDatabase(String host, int port, String name, DataSource dataSource) {

  public static final String USER = "justonce";
  public static final String PASSWORD = "password-of-the-tests";

  /** Creates the role that application servers log in with, once per PostgreSQL server. */
  public static void createUser(DataSource superuser) {
    new JdbcRows(superuser).run("CREATE ROLE %s LOGIN PASSWORD '%s'".formatted(USER, PASSWORD));
  }

  /**
   * Creates an empty database, dropping any existing database of that name.
   *
   * @param superuser returns the superuser's data source for a database name
   */
  public static PostgresDatabase create(
      Function<String, DataSource> superuser, int port, String name) {
    Rows rows = new JdbcRows(superuser.apply("postgres"));
    for (String sql : List.of("DROP DATABASE IF EXISTS %1$s", "CREATE DATABASE %1$s OWNER %2$s")) {
      rows.run(sql.formatted(name, USER));
    }
    return new PostgresDatabase("127.0.0.1", port, name, superuser.apply(name));
  }

  public Rows rows() {
    return new JdbcRows(dataSource);
  }

  /** Migrates the schema as an application server does at startup, with the same role. */
  public void migrate(boolean developmentData) {
    PGSimpleDataSource serverDataSource = new PGSimpleDataSource();
    serverDataSource.setServerNames(new String[] {host});
    serverDataSource.setPortNumbers(new int[] {port});
    serverDataSource.setDatabaseName(name);
    serverDataSource.setUser(USER);
    serverDataSource.setPassword(PASSWORD);
    SchemaMigration.migrate(serverDataSource, developmentData);
  }

  /** The same database, reached by servers through another port. */
  public PostgresDatabase viaPort(int otherPort) {
    return new PostgresDatabase(host, otherPort, name, dataSource);
  }

  /** The same database, reached by servers through a multi-host list with these ports. */
  public PostgresDatabase viaPort(List<Integer> ports) {
    int last = ports.size() - 1;
    String others =
        ports.subList(0, last).stream()
            .map(each -> host + ":" + each + ",")
            .collect(Collectors.joining());
    return new PostgresDatabase(others + host, ports.get(last), name, dataSource);
  }
}
