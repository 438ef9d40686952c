package org.justonce.node.schema;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.metamodel.EntityType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.justonce.node.LoopbackListeners;
import org.justonce.node.WorkAtStart;
import org.justonce.platform.Database;
import org.justonce.platform.Log;

/**
 * Brings the schema to this version before anything else runs, and checks that the entities fit it.
 * A failure keeps the application from starting. Nodes that start together wait for one another:
 * the library locks its history table.
 *
 * <p>Transaction: one for each migration.
 */
@Singleton
@Startup
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class SchemaMigration {

  private static final Log LOG = Log.of(SchemaMigration.class);

  static final String HISTORY = "schema_history";
  static final String DEVELOPMENT_HISTORY = "development_data_history";
  private static final int ANSWER_SECONDS = 2;

  /** In the names that the library gives, which fold no case. */
  private static final String NEWEST_APPLIED =
      """
      SELECT "version" FROM "%s" WHERE "success" = TRUE AND "version" IS NOT NULL
      ORDER BY "installed_rank" DESC FETCH FIRST 1 ROWS ONLY"""
          .formatted(HISTORY);

  @Resource(name = "jdbc/justonce")
  private DataSource dataSource;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject
  @ConfigProperty(name = "justonce.dev-data", defaultValue = "false")
  private boolean developmentData;

  @Inject private LoopbackListeners listeners;

  private MigrationVersion needed;

  @Inject private WorkAtStart start;

  /** For the container. */
  public SchemaMigration() {}

  /** On the given database, without development data. */
  SchemaMigration(DataSource dataSource, EntityManager entityManager, Duration startWait) {
    this.dataSource = dataSource;
    this.entityManager = entityManager;
    this.start = new WorkAtStart(new Database(entityManager), startWait);
  }

  @PostConstruct
  void prepare() {
    start.complete(
        "Preparing the database schema",
        deadline -> {
          awaitDatabase(deadline);
          migrateNow();
        });
  }

  private void migrateNow() {
    if (developmentData || hasDevelopmentData(dataSource)) {
      requireLoopback(listeners);
    }
    migrate(dataSource, developmentData);
    needed = newest(schema(dataSource));
    checkEntities(entityManager);
  }

  static void requireLoopback(LoopbackListeners listeners) {
    listeners.require(
        "The database contains development data with public API keys (justonce.dev-data)",
        "Use a database without development data");
  }

  private static MigrationVersion newest(Flyway schema) {
    return Arrays.stream(schema.info().all())
        .filter(migration -> migration.getState().isResolved())
        .map(MigrationInfo::getVersion)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** The version of the schema that this build needs. */
  public String needed() {
    return needed.getVersion();
  }

  /**
   * The version of the schema that the database has now; empty when it has none.
   *
   * @throws SQLException when the database does not answer
   */
  public Optional<String> applied() throws SQLException {
    try (Connection connection = dataSource.getConnection()) {
      if (!connection.isValid(ANSWER_SECONDS)) {
        throw new SQLException("The database does not answer");
      }
      return Optional.ofNullable(OnlineMigration.queryString(connection, NEWEST_APPLIED));
    }
  }

  /** Whether the version is the one that this build needs, or of a later build beside it. */
  public boolean suffices(String version) {
    return MigrationVersion.fromVersion(version).compareTo(needed) >= 0;
  }

  /**
   * The database may start after this server.
   *
   * @param deadline by {@link System#nanoTime()}
   * @throws IllegalStateException when it cannot be reached in time, or cannot store every text;
   *     the application does not start
   */
  private void awaitDatabase(long deadline) {
    for (int tries = 1; ; tries++) {
      try {
        SessionCheck.verify(dataSource);
        return;
      } catch (SQLException e) {
        if (System.nanoTime() >= deadline) {
          throw new IllegalStateException(
              "Cannot reach the database: check that it runs, and check the justonce.db settings. "
                  + e.getMessage(),
              e);
        }
        if (tries == 1) {
          LOG.warn("Waiting for the database: " + e.getMessage());
        }
      }
      WorkAtStart.pause();
    }
  }

  /** Brings the schema, and where it is wanted the development data, to this version. */
  public static void migrate(DataSource dataSource, boolean developmentData) {
    SchemaUpgrade.apply(schema(dataSource));
    if (developmentData) {
      SchemaUpgrade.apply(developmentData(dataSource));
    }
  }

  /** Whether development data was put into this database, now or by an earlier start. */
  static boolean hasDevelopmentData(DataSource dataSource) {
    return developmentData(dataSource).info().applied().length > 0;
  }

  static Flyway schema(DataSource dataSource) {
    return configure(dataSource).load();
  }

  static FluentConfiguration configure(DataSource dataSource) {
    return SchemaUpgrade.configure(dataSource, "classpath:sql/migration", HISTORY);
  }

  private static Flyway developmentData(DataSource dataSource) {
    return SchemaUpgrade.configure(dataSource, "classpath:sql/dev", DEVELOPMENT_HISTORY)
        .baselineOnMigrate(true)
        .baselineVersion("0")
        .load();
  }

  /** Names every mapped table and column once; JPA itself creates and changes nothing. */
  static void checkEntities(EntityManager entityManager) {
    for (EntityType<?> entity : entityManager.getMetamodel().getEntities()) {
      entityManager
          .createQuery("SELECT e FROM " + entity.getName() + " e WHERE 1 = 0")
          .getResultList();
    }
  }
}
