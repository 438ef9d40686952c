package org.justonce.node.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Asks PostgreSQL's catalog about the tables, and about the user's rights. */
record Catalog(DataSource database) {

  /** A node runs a DO block on each new connection. */
  private static final String MISSING_LANGUAGE =
      """
      SELECT format('the user may not use PL/pgSQL. Have a superuser run: GRANT USAGE ON LANGUAGE plpgsql TO %I;', current_user)
      WHERE NOT has_language_privilege('plpgsql', 'USAGE')""";

  /** Throws {@link IllegalStateException} with the GRANT that a running node lacks. */
  void requireRightsOfANode(List<String> tables) throws SQLException {
    requireRights(List.of(SchemaMigration.HISTORY, SchemaMigration.DEVELOPMENT_HISTORY), "SELECT");
    requireRights(tables, "SELECT", "INSERT", "UPDATE", "DELETE");
    String missingLanguage = query(MISSING_LANGUAGE);
    if (missingLanguage != null) {
      throw new IllegalStateException(missingLanguage);
    }
  }

  void requireRights(List<String> tables, String... rights) throws SQLException {
    String denied =
        filter(
            tables,
            Stream.of(rights)
                .map(right -> "NOT has_table_privilege(c.oid, '" + right + "')")
                .collect(Collectors.joining(" OR ")));
    if (denied != null) {
      throw new IllegalStateException(
          "the user lacks rights on tables. Have their owner run: GRANT %s ON %s TO %s;"
              .formatted(
                  String.join(", ", rights), denied, query("SELECT quote_ident(current_user)")));
    }
  }

  /** Lists those of the tables and indexes that meet the condition; null if none does. */
  String filter(List<String> relations, String condition) throws SQLException {
    return query(
        "SELECT string_agg(name, ', ' ORDER BY name) FROM unnest('{%s}'::text[]) name LEFT JOIN pg_class c ON c.oid = to_regclass(name) WHERE %s"
            .formatted(String.join(",", relations), condition));
  }

  /** Returns null if the query finds no row. */
  String query(String sql) throws SQLException {
    try (Connection connection = database.getConnection()) {
      return OnlineMigration.queryString(connection, sql);
    }
  }
}
