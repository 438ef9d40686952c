package org.justonce.it.rig;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.justonce.application.schema.SchemaMigration;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A database of its own on the tests' PostgreSQL.
 *
 * @param host where servers reach it
 * @param port where servers reach it
 * @param name of the database
 * @param dataSource for the tests themselves
 */
public record PostgresDatabase(String host, int port, String name, DataSource dataSource) {

  public static final String USER = "justonce";
  public static final String PASSWORD = "password-of-the-tests";

  /** Creates the user that servers have, on a whole PostgreSQL. */
  public static void createUser(DataSource superuser) {
    new JdbcRows(superuser).run("CREATE ROLE %s LOGIN PASSWORD '%s'".formatted(USER, PASSWORD));
  }

  /**
   * Creates an empty one, in place of the one that had its name.
   *
   * @param superuser logs in to a database by its name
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

  /** Does what a server does to the schema at its start, as the user that servers have. */
  public void migrate(boolean developmentData) {
    PGSimpleDataSource ofServers = new PGSimpleDataSource();
    ofServers.setServerNames(new String[] {host});
    ofServers.setPortNumbers(new int[] {port});
    ofServers.setDatabaseName(name);
    ofServers.setUser(USER);
    ofServers.setPassword(PASSWORD);
    SchemaMigration.migrate(ofServers, developmentData);
  }

  /** The same database, reached by servers through another port. */
  public PostgresDatabase through(int otherPort) {
    return new PostgresDatabase(host, otherPort, name, dataSource);
  }

  /** The same database, reached by servers through any of these ports, as operators name them. */
  public PostgresDatabase through(List<Integer> ports) {
    int last = ports.size() - 1;
    String others =
        ports.subList(0, last).stream()
            .map(each -> host + ":" + each + ",")
            .collect(Collectors.joining());
    return new PostgresDatabase(others + host, ports.get(last), name, dataSource);
  }
}
