package org.justonce.platform;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives test methods the database that their class names by {@link OnDerby} or its like: one {@link
 * TestDatabase} for a class, or a {@link DataSource} for each parameter, which is empty unless it
 * is {@link Migrated}. JUnit closes the databases; one PostgreSQL server serves all classes of a
 * JVM.
 *
 * <p>The {@link NodeClock} is behind PostgreSQL and ahead of the others, so a contract meets both.
 */
class DatabaseParameter implements ParameterResolver, BeforeEachCallback, AfterEachCallback {

  private static final ExtensionContext.Namespace SPACE =
      ExtensionContext.Namespace.create(DatabaseParameter.class);

  private static final String SELECTED = "selected";

  private static final String POSTGRES_LOCK_WAITS =
      """
      SELECT count(*) FROM pg_stat_activity
      WHERE datname = current_database() AND wait_event_type = 'Lock'""";

  private static final String DERBY_LOCK_WAITS =
      "SELECT count(*) FROM SYSCS_DIAG.LOCK_TABLE WHERE STATE = 'WAIT'";

  @Override
  public void beforeEach(ExtensionContext context) {
    NodeClock.setSkew(
        kind(context).equals("postgresql") ? NodeClock.SKEW.negated() : NodeClock.SKEW);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    NodeClock.setSkew(Duration.ZERO);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == TestDatabase.class || type == DataSource.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (parameter.getParameter().getType() == DataSource.class) {
      return parameter.isAnnotated(Migrated.class) ? withTables(context) : emptyDatabase(context);
    }
    Class<?> owner = context.getRequiredTestClass();
    ExtensionContext ofClass = context;
    while (ofClass.getTestMethod().isPresent()) {
      ofClass = ofClass.getParent().orElseThrow();
    }
    return ofClass
        .getStore(SPACE)
        .computeIfAbsent(
            owner,
            key -> new TestDatabase(withTables(context), lockWaits(kind(context))),
            TestDatabase.class);
  }

  /** Makes the tests within the context run on this kind of database. */
  static void select(ExtensionContext context, String kind) {
    context.getStore(SPACE).put(SELECTED, kind);
  }

  static String kind(ExtensionContext context) {
    return fixedKind(context).orElseGet(() -> context.getStore(SPACE).get(SELECTED, String.class));
  }

  /** The single database that the outermost test class is annotated with, if there is one. */
  static Optional<String> fixedKind(ExtensionContext context) {
    Class<?> outermost =
        context.getEnclosingTestClasses().isEmpty()
            ? context.getRequiredTestClass()
            : context.getEnclosingTestClasses().get(0);
    return Map.of(
            OnDerby.class,
            "derby",
            OnPostgres.class,
            "postgresql",
            OnH2.class,
            "h2",
            OnMariaDb.class,
            "mariadb",
            OnMySql.class,
            "mysql")
        .entrySet()
        .stream()
        .filter(one -> outermost.isAnnotationPresent(one.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private static String lockWaits(String kind) {
    return switch (kind) {
      case "postgresql" -> POSTGRES_LOCK_WAITS;
      case "derby" -> DERBY_LOCK_WAITS;
      // an insert that waits shows no blocker
      case "h2" ->
          "SELECT COUNT(*) FROM information_schema.sessions WHERE blocker_id IS NOT NULL OR executing_statement LIKE 'INSERT%'";
      case "mariadb" ->
          "SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'INNODB_ROW_LOCK_CURRENT_WAITS'";
      default -> "SELECT COUNT(*) FROM performance_schema.data_lock_waits";
    };
  }

  private static DataSource h2(String name) {
    JdbcDataSource dataSource = new JdbcDataSource();
    dataSource.setURL("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=10000");
    return dataSource;
  }

  private static DataSource emptyDatabase(ExtensionContext context) {
    return switch (kind(context)) {
      case "postgresql", "derby" -> server(context).createEmpty();
      case "h2" -> h2(DatabaseServer.newName());
      default ->
          servers(context)
              .computeIfAbsent(kind(context), MySqlServer::new, MySqlServer.class)
              .create(DatabaseServer.newName());
    };
  }

  /** A database that only the library supports gets its tables, and one for the tests' effect. */
  private static DataSource withTables(ExtensionContext context) {
    String kind = kind(context);
    if (kind.equals("postgresql") || kind.equals("derby")) {
      return server(context).createMigrated();
    }
    DataSource dataSource = emptyDatabase(context);
    TestDatabase.createLibraryTables(dataSource, kind);
    DatabaseServer.execute(
        dataSource,
        "CREATE TABLE product (sku VARCHAR(64) PRIMARY KEY, available BIGINT CHECK (available >= 0), currency CHAR(3), moved BIGINT, counted BIGINT, track_stock SMALLINT, name VARCHAR(255), price_minor BIGINT CHECK (price_minor >= 0), withdrawn_at TIMESTAMP NULL)");
    return dataSource;
  }

  /** Surefire runs each class by itself, so the root context would end with each class. */
  private static ExtensionContext.Store servers(ExtensionContext context) {
    return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, SPACE);
  }

  private static DatabaseServer server(ExtensionContext context) {
    return servers(context)
        .computeIfAbsent(
            kind(context),
            kind -> kind.equals("derby") ? new DerbyServer() : new PostgresServer(),
            DatabaseServer.class);
  }
}
