package org.justonce.security;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.justonce.setting.Check;
import org.justonce.setting.CheckReport;
import org.justonce.setting.CheckSettings;

/** Names the valid API keys that have a tenant and the role {@code ops}. */
public final class ApiKeyCheck implements Check {

  private static final String SUBJECT = "API keys";
  private static final String UNDEFINED_TABLE = "42P01";
  private static final String VALID_KEYS =
      """
      SELECT id, client, tenant, roles FROM api_key
      WHERE disabled_at IS NULL AND (expires_at IS NULL OR expires_at > CURRENT_TIMESTAMP) ORDER BY id""";

  @Override
  public void run(CheckSettings settings, CheckReport report) {
    report.database().ifPresent(database -> nameKeys(database, report));
  }

  private static void nameKeys(DataSource database, CheckReport report) {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet key = statement.executeQuery(VALID_KEYS)) {
      while (key.next()) {
        List<String> roles = ApiKey.parseRoles(key.getString("roles"));
        if (Roles.conflictWithTenant(roles, key.getString("tenant"))) {
          report.warn(SUBJECT, warningAbout(key.getString("id"), key.getString("client")));
        }
      }
    } catch (SQLException e) {
      // The first start creates the table.
      if (!UNDEFINED_TABLE.equals(e.getSQLState())) {
        report.fail(SUBJECT, "they cannot be read: " + e.getMessage());
      }
    }
  }

  static String warningAbout(String id, String client) {
    return "The API key %s of %s has a tenant, so its role ops has no effect. Create a key without a tenant, or one with the role finance, and revoke this one. If no other key has ops, set JUSTONCE_BOOTSTRAP_OPS_KEY"
        .formatted(id, client);
  }
}
