package org.justonce.node.schema;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.justonce.node.LoopbackListeners;
import org.justonce.setting.Check;
import org.justonce.setting.CheckReport;
import org.justonce.setting.CheckSettings;
import org.justonce.setting.Setting;

/** Finds the primary among the PostgreSQL hosts, and checks it as the start does. Only reads. */
public final class DatabaseCheck implements Check {

  private static final String SUBJECT = "database";

  private static final String HOST_TIMEOUT =
      "&connectTimeout=2&socketFactory=org.justonce.driver.HostTimeoutSocketFactory";

  /** As in liberty/db-postgres.xml, but with less patience for a statement. */
  private static final String TIMEOUTS = "&loginTimeout=10&socketTimeout=5";

  /**
   * The second column is the condition under which liberty/db-postgres.xml rejects a connection.
   */
  private static final String HOST_STATE =
      """
      SELECT current_setting('transaction_read_only') = 'on', current_setting('synchronous_standby_names', true) != ''
        AND NOT EXISTS (SELECT FROM pg_stat_replication), pg_postmaster_start_time()""";

  @Override
  public void run(CheckSettings settings, CheckReport report) {
    if (report.requireValid(SUBJECT, "DB_(KIND|HOST|PORT|NAME|USER|PASSWORD|SSL)")) {
      if (settings.get(Setting.DB_KIND).equals("derby")) {
        report.skip(SUBJECT, "the embedded Derby is not opened; the start creates or upgrades it");
      } else if (!checkPostgres(settings, report)) {
        report.skip("rights", "correct the database first");
        report.skip("migrations", "correct the database first");
      }
    }
    boolean addsDevelopmentData = Boolean.parseBoolean(settings.get(Setting.DEV_DATA));
    if (addsDevelopmentData
        || report.database().filter(SchemaMigration::hasDevelopmentData).isPresent()) {
      report.test(
          "development data",
          () -> {
            SchemaMigration.requireLoopback(new LoopbackListeners(settings));
            return "its API keys are public, and the server listens only on loopback";
          });
    }
  }

  /** Returns false if there is no usable primary. */
  private static boolean checkPostgres(CheckSettings settings, CheckReport report) {
    DataSource primary = null;
    String primaryStart = null; // The start time recognises a server that is named twice.
    Map<String, String> errors = new LinkedHashMap<>();
    Map<String, String> standbys = new LinkedHashMap<>();
    for (String host : hosts(settings).split(",", -1)) {
      String subject = SUBJECT + " " + host;
      DataSource candidate = dataSource(settings, host, TIMEOUTS);
      try (Connection connection = candidate.getConnection();
          Statement statement = connection.createStatement();
          ResultSet state = statement.executeQuery(HOST_STATE)) {
        state.next();
        if (state.getBoolean(1)) {
          standbys.put(subject, "it is a standby, or read-only");
        } else if (state.getBoolean(2)) {
          errors.put(
              subject,
              "it waits for a synchronous standby. Start one, or correct synchronous_standby_names");
        } else if (primary == null) {
          primary = candidate;
          primaryStart = state.getString(3);
          report.ok(
              subject,
              "logged in to the primary, PostgreSQL "
                  + connection.getMetaData().getDatabaseProductVersion());
        } else if (!state.getString(3).equals(primaryStart)) {
          report.fail(subject, "it is a second primary. JUSTONCE_DB_HOST must name one cluster");
        }
      } catch (SQLException | RuntimeException e) {
        errors.put(subject, explain(e));
      }
    }
    if (primary == null) {
      errors.forEach(report::fail);
      standbys.forEach(
          (subject, text) ->
              report.fail(
                  subject, text + ". JUSTONCE_DB_HOST must name a primary that accepts writes"));
      return false;
    }
    standbys.forEach(report::ok);
    errors.forEach(report::warn);
    return checkPrimary(primary, report);
  }

  private static boolean checkPrimary(DataSource primary, CheckReport report) {
    boolean isUsable =
        report.test(
            "sessions",
            () -> {
              SessionCheck.verify(primary);
              return "the encoding is UTF-8, and each connection keeps its session";
            });
    report.test(
        "commits",
        () -> {
          FsyncCheck.verify(primary);
          return "they are durable";
        });
    if (isUsable && new SchemaCheck(new Catalog(primary), report).run()) {
      report.databasePassed(primary);
    }
    return isUsable;
  }

  private static String explain(Exception failure) {
    SQLException cause = null;
    for (Throwable next = failure; next != null && cause == null; next = next.getCause()) {
      cause = next instanceof SQLException sql ? sql : null;
    }
    String remedy =
        switch (cause == null ? "" : Objects.toString(cause.getSQLState())) {
          case "28P01" -> "Correct JUSTONCE_DB_USER or JUSTONCE_DB_PASSWORD";
          case "28000" -> "Correct JUSTONCE_DB_USER, or allow it and this machine in pg_hba.conf";
          case "3D000" -> "Create the database, or correct JUSTONCE_DB_NAME";
          case "42501" -> "Grant the user CONNECT on the database";
          case "53300" -> "Raise max_connections, or the connection limit of the user or database";
          default -> "Check that PostgreSQL runs, and JUSTONCE_DB_HOST, _PORT and _SSL_MODE";
        };
    Throwable reason = cause == null ? failure : cause;
    return "%s%s. %s"
        .formatted(
            String.valueOf(reason.getMessage()).replaceFirst("(?s)\\.( Check that.*)?$", ""),
            reason.getCause() == null ? "" : " (" + reason.getCause() + ")",
            remedy);
  }

  /** The port applies to the last host only, as it does for the server's data source. */
  static String hosts(CheckSettings settings) {
    return settings.get(Setting.DB_HOST) + ":" + settings.get(Setting.DB_PORT);
  }

  /** Connects as liberty/db-postgres.xml does. Each of the parameters begins with an ampersand. */
  static DataSource dataSource(CheckSettings settings, String hosts, String parameters) {
    String url =
        "jdbc:postgresql://%s/%s?ApplicationName=justonce&sslmode=%s%s%s%s"
            .formatted(
                hosts,
                URLEncoder.encode(settings.get(Setting.DB_NAME), StandardCharsets.UTF_8),
                settings.get(Setting.DB_SSL_MODE),
                settings
                    .find(Setting.DB_SSL_ROOT_CERT.key())
                    .map(file -> "&sslrootcert=" + URLEncoder.encode(file, StandardCharsets.UTF_8))
                    .orElse(""),
                HOST_TIMEOUT,
                parameters);
    return Flyway.configure()
        .dataSource(url, settings.get(Setting.DB_USER), settings.get(Setting.DB_PASSWORD))
        .getDataSource();
  }
}
