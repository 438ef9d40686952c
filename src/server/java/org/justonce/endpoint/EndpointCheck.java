package org.justonce.endpoint;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.justonce.setting.Check;
import org.justonce.setting.CheckReport;
import org.justonce.setting.CheckSettings;
import org.justonce.setting.Setting;

/** Checks the settings of outbound webhooks, and that the keys decrypt the stored secrets. */
public final class EndpointCheck implements Check {

  /** Returns the secrets, and the headers if the schema is new enough to have them. */
  private static final String STORED_SECRETS =
      "SELECT value FROM webhook_endpoint e, json_each_text(to_json(e)) WHERE key IN ('secrets', 'headers')";

  @Override
  public void run(CheckSettings settings, CheckReport report) {
    if (report.requireValid("webhooks", "ENDPOINTS_ALLOWED_NETWORKS")) {
      report.test("webhooks", () -> allowedNetworks(settings));
    }
    report.test(
        "secrets",
        () -> {
          SecretCipher cipher =
              new SecretCipher(settings.find(SecretCipher.SETTING).orElse(SecretCipher.PLAIN));
          return report.database().isPresent()
              ? "all %d stored values are readable"
                  .formatted(decryptAll(report.database().get(), cipher))
              : "the setting is valid; the stored values were not read";
        });
  }

  private static String allowedNetworks(CheckSettings settings) {
    String key = Setting.ENDPOINTS_ALLOWED_NETWORKS.key();
    try {
      settings.find(key).ifPresent(text -> TargetPolicy.networks(text.strip().split(" *, *", -1)));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(key + ": " + e.getMessage(), e);
    }
    return "to public addresses" + settings.find(key).map(" and "::concat).orElse("");
  }

  private static int decryptAll(DataSource database, SecretCipher cipher) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      try (ResultSet table = statement.executeQuery("SELECT to_regclass('webhook_endpoint')")) {
        if (table.next() && table.getString(1) == null) {
          return 0;
        }
      }
      int count = 0;
      try (ResultSet rows = statement.executeQuery(STORED_SECRETS)) {
        for (; rows.next(); count++) {
          cipher.decrypt(rows.getString(1));
        }
      }
      return count;
    }
  }
}
