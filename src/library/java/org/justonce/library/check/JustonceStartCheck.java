package org.justonce.library.check;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.SetupException;
import org.justonce.dialect.StoreFailure;
import org.justonce.library.HostApplication;
import org.justonce.messaging.maintenance.MessageEntities;
import org.justonce.platform.Database;
import org.justonce.platform.Log;

/**
 * Fails the start of an application that lacks tables, JPA entities or Jakarta REST providers that
 * Justonce needs, or whose database has unsafe settings. One message lists everything that is
 * missing, and how to add it. If the database is down, the check is skipped.
 */
@ApplicationScoped
@Singleton
@Startup
@DependsOn("PeriodicWork")
@TransactionManagement(TransactionManagementType.BEAN)
public class JustonceStartCheck {

  private static final Log LOG = Log.of(JustonceStartCheck.class);

  static final String ENABLED_SETTING = "justonce.db.start.check";

  private static final String COMPATIBILITY = "justonce.idempotency.compatibility";
  private static final String ANONYMOUS_KEYS = "justonce.idempotency.anonymous-keys";

  private static final List<String> IDEMPOTENCY_TABLES =
      List.of("idempotency_record", "fail_fast_switch");
  private static final List<String> MESSAGE_TABLES = List.of("inbox", "message_failure", "outbox");

  @Inject private HostApplication application;
  @Inject private MessageEntities entities;
  @Inject private DatabaseInspector inspector;
  @Inject private Database database;

  @Inject
  @ConfigProperty(name = ENABLED_SETTING, defaultValue = "true")
  private boolean checkEnabled;

  @Inject
  @ConfigProperty(name = "justonce.outbox.topic")
  private Optional<String> outboxTopic;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.tombstones")
  private Optional<String> tombstones;

  @PostConstruct
  void check() {
    if (application.mayHaveTrackedOperations()) {
      requireNoRemovedSetting(ConfigProvider.getConfig());
    }
    if (checkEnabled) {
      tryBuildReport().ifPresent(StartReport::requireNothingMissing);
    }
  }

  /** Ignoring one would silently change what requests commit, or who may send a key. */
  static void requireNoRemovedSetting(Config config) {
    if (config.getOptionalValue(COMPATIBILITY, String.class).isPresent()) {
      throw removed(
          COMPATIBILITY,
          "Adapt your code as \"Upgrade the library\" says"
              + " (src/docs/run/upgrade.md#upgrade-the-library)");
    }
    if (config
        .getOptionalValue(ANONYMOUS_KEYS, String.class)
        .filter(value -> !value.matches("(?i)true|1|yes|y|on"))
        .isPresent()) {
      throw removed(
          ANONYMOUS_KEYS,
          "Callers without tenant and principal get a stored response only with the first request's"
              + " credentials. If they must not call at all, reject them in your own filter");
    }
  }

  private static SetupException removed(String setting, String step) {
    return new SetupException(
        "Justonce cannot start. The setting %s is not supported. %s, and remove the setting."
            .formatted(setting, step));
  }

  private Optional<StartReport> tryBuildReport() {
    if (!database.hasUnit()) {
      throw new SetupException(StartReport.NO_UNIT);
    }
    try {
      return Optional.of(buildReport());
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        throw e;
      }
      LOG.warn("Cannot check the tables of Justonce: the database is unavailable", e);
      return Optional.empty();
    }
  }

  private StartReport buildReport() {
    List<String> messagingUsers = new ArrayList<>(application.usersOfMessages());
    outboxTopic.ifPresent(any -> messagingUsers.add("justonce.outbox.topic"));
    List<String> tables = new ArrayList<>(IDEMPOTENCY_TABLES);
    tombstones.ifPresent(any -> tables.add("idempotency_tombstone"));
    boolean usesMessages = !messagingUsers.isEmpty() || entities.areInUse();
    if (usesMessages) {
      tables.addAll(MESSAGE_TABLES);
    }
    inspector.checkReflection();
    TableCheck check = new TableCheck(inspector);
    List<TableCheck.Defect> defects =
        new ArrayList<>(
            DatabaseSettingsCheck.defects(
                inspector, ZoneId.systemDefault(), System.getProperties(), usesMessages));
    tables.forEach(table -> defects.addAll(check.defects(table)));
    if (defects.isEmpty()) {
      tables.stream()
          .flatMap(table -> check.missingIndexes(table).stream())
          .forEach(sql -> LOG.warn("Justonce lacks an index, and will get slow. Run: " + sql));
    }
    return new StartReport(
        defects,
        usesMessages ? entities.missing() : List.of(),
        messagingUsers,
        ListedClasses.withoutProviders(application.applications()));
  }
}
