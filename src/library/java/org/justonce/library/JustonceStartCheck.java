package org.justonce.library;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.messaging.MessageEntities;
import org.justonce.platform.Database;
import org.justonce.platform.Guest;
import org.justonce.platform.Log;
import org.justonce.platform.SetupException;
import org.justonce.platform.StoreFailure;

/**
 * Keeps an application from starting that lacks tables, entities or providers of the layers that it
 * uses. One message names all that is missing, and what to do. A database that is down stops no
 * start.
 */
@ApplicationScoped
@Singleton
@Startup
@DependsOn("PeriodicWork")
@TransactionManagement(TransactionManagementType.BEAN)
public class JustonceStartCheck {

  private static final Log LOG = Log.of(JustonceStartCheck.class);

  static final String SETTING = "justonce.db.start.check";

  private static final List<String> OF_KEYS = List.of("idempotency_record", "fail_fast_switch");
  private static final List<String> OF_MESSAGES = List.of("inbox", "message_failure", "outbox");

  @Inject private Instance<Guest> guest;
  @Inject private Instance<HostApplication> host;
  @Inject private MessageEntities entities;
  @Inject private Probes probes;
  @Inject private Database database;

  @Inject
  @ConfigProperty(name = SETTING, defaultValue = "true")
  private boolean wanted;

  @Inject
  @ConfigProperty(name = "justonce.outbox.topic")
  private Optional<String> topic;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.tombstones")
  private Optional<String> tombstones;

  @PostConstruct
  void check() {
    // An unknown version stops the start, instead of failing each request.
    Compatibility.readVersion100();
    if (wanted && guest.isResolvable()) {
      findings().ifPresent(StartReport::requireNothingMissing);
    }
  }

  private Optional<StartReport> findings() {
    if (!database.hasUnit()) {
      throw new SetupException(StartReport.NO_UNIT);
    }
    try {
      return Optional.of(look());
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        throw e;
      }
      LOG.warn("Cannot check the tables of Justonce: the database is unavailable", e);
      return Optional.empty();
    }
  }

  private StartReport look() {
    List<String> users = new ArrayList<>(host.get().usersOfMessages());
    topic.ifPresent(any -> users.add("justonce.outbox.topic"));
    List<String> tables = new ArrayList<>(OF_KEYS);
    tombstones.ifPresent(any -> tables.add("idempotency_tombstone"));
    if (!users.isEmpty() || entities.areInUse()) {
      tables.addAll(OF_MESSAGES);
    }
    TableCheck check = new TableCheck(probes);
    List<TableCheck.Gap> gaps =
        new ArrayList<>(InnoDbCheck.ofSession(probes, ZoneId.systemDefault()));
    tables.forEach(table -> gaps.addAll(check.gaps(table)));
    if (gaps.isEmpty()) {
      tables.stream()
          .flatMap(table -> check.missingIndexes(table).stream())
          .forEach(sql -> LOG.warn("Justonce lacks an index, and will get slow. Run: " + sql));
    }
    return new StartReport(
        gaps,
        tables.containsAll(OF_MESSAGES) ? entities.missing() : List.of(),
        users,
        ListedClasses.missingIn(host.get().applications()));
  }
}
