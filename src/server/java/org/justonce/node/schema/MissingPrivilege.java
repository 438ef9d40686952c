package org.justonce.node.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.justonce.platform.Log;

/** Builds the advice for an operator when PostgreSQL denies a migration for lack of privileges. */
final class MissingPrivilege {

  private static final Log LOG = Log.of(MissingPrivilege.class);

  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  /**
   * Returns the advice if the user may not create tables, unless another role owns the history
   * table. Without USAGE, {@code current_schema()} is null.
   */
  private static final String GRANT_ADVICE =
      """
      SELECT format('The database user %1$I may not create tables in the schema %2$I. Have its owner, %3$s, run: GRANT USAGE, CREATE ON SCHEMA %2$I TO %1$I;',
        current_user, nspname, CASE WHEN nspowner::regrole::text = 'pg_database_owner' THEN datdba ELSE nspowner END::regrole)
      FROM pg_namespace n JOIN pg_database ON datname = current_database()
      WHERE nspname = coalesce(current_schema(), 'public')
        AND NOT (has_schema_privilege(n.oid, 'USAGE') AND has_schema_privilege(n.oid, 'CREATE'))
        AND NOT EXISTS (SELECT 1 FROM pg_class WHERE relnamespace = n.oid AND relname = 'schema_history' AND NOT pg_has_role(relowner, 'USAGE'))""";

  /** Returns the advice if the tables are in a schema of the search path that is not usable. */
  private static final String USAGE_ADVICE =
      """
      SELECT format('The database user %1$I may not use the schema %2$I. Have its owner run: GRANT USAGE ON SCHEMA %2$I TO %1$I;', current_user, nspname)
      FROM pg_namespace n JOIN pg_class ON relnamespace = n.oid AND relname = 'schema_history'
      WHERE nspname = ANY (regexp_split_to_array(replace(replace(current_setting('search_path'), '"', ''), '$user', current_user), ', *'))""";

  private MissingPrivilege() {}

  /** Throws {@link IllegalStateException} if the user may not even use the schema. */
  static void requireSchema(Connection connection) throws SQLException {
    if (connection.getSchema() != null) {
      return;
    }
    String usageAdvice = OnlineMigration.queryString(connection, USAGE_ADVICE);
    String advice =
        usageAdvice != null ? usageAdvice : OnlineMigration.queryString(connection, GRANT_ADVICE);
    if (advice != null) {
      throw new IllegalStateException(advice);
    }
  }

  /** The advice for a failed migration; empty if no missing privilege caused the failure. */
  static Optional<String> advice(RuntimeException failure, DataSource dataSource) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SQLException denied
          && INSUFFICIENT_PRIVILEGE.equals(denied.getSQLState())) {
        return Optional.of(upgradeAdvice(dataSource) + ". " + Log.line(denied.getMessage()));
      }
    }
    return Optional.empty();
  }

  /** The advice for a user who may not apply the pending migrations. */
  static String upgradeAdvice(DataSource dataSource) {
    return grantAdvice(dataSource)
            .map(grantAdvice -> grantAdvice + " If another user is to own the tables, run ")
            .orElse("The tables need an upgrade that this database user may not make. Run ")
        + "'java -jar justonce-server.jar migrate' as their owner";
  }

  private static Optional<String> grantAdvice(DataSource dataSource) {
    try (Connection connection = dataSource.getConnection()) {
      return Optional.ofNullable(OnlineMigration.queryString(connection, GRANT_ADVICE));
    } catch (SQLException e) {
      LOG.trace("Cannot tell which privilege is missing", e);
      return Optional.empty();
    }
  }
}
