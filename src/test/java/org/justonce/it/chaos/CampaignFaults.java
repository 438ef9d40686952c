package org.justonce.it.chaos;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.SmallDisk;

/** The faults that a chaos test can inject into the database, broker and payment provider. */
final class CampaignFaults {

  /** Longer than both the transaction timeout and the JDBC driver's socket timeout. */
  private static final Duration LONG_PAUSE = Duration.ofSeconds(35);

  /** How long to wait for a database with a full disk to stop. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

  /** Each commit takes at least 100 ms, the most that PostgreSQL offers. */
  private static final Map<String, String> SLOW_COMMITS =
      Map.of("commit_delay", "100000", "commit_siblings", "0");

  private static final Map<String, String> READ_ONLY =
      Map.of("default_transaction_read_only", "on");

  private CampaignFaults() {}

  /** The faults of a single database. The optional long pause exceeds all timeouts. */
  static List<CampaignSchedule.Named> ofDatabase(
      Supplier<PostgresProcess> postgres, boolean withLongPause) {
    Runnable restart = () -> postgres.get().restart();
    Runnable pause = () -> postgres.get().pause();
    Runnable resume = () -> postgres.get().resume();
    List<CampaignSchedule.Named> faults =
        new ArrayList<>(
            List.of(
                fault("kill database", () -> postgres.get().kill(), restart),
                fault("stop database", () -> postgres.get().stop(), restart),
                fault("pause database", pause, resume),
                settingsFault("make database read-only", postgres, READ_ONLY),
                settingsFault("slow down database disk", postgres, SLOW_COMMITS)));
    if (withLongPause) {
      faults.add(longPause("pause database beyond all limits", pause, resume));
    }
    postgres.get().disk().ifPresent(disk -> faults.addAll(ofDatabaseDisk(postgres.get(), disk)));
    return faults;
  }

  /** PostgreSQL may stop when its disk is full, so recovery restarts it. */
  private static List<CampaignSchedule.Named> ofDatabaseDisk(
      PostgresProcess postgres, SmallDisk disk) {
    Runnable recover =
        () -> {
          disk.free();
          postgres.restart();
        };
    return List.of(
        fault("fill database disk", () -> disk.fill(0), recover),
        fault(
            "fill database disk until the database stops",
            () -> {
              disk.fill(0);
              writeUntilItStops(postgres);
            },
            recover));
  }

  /** Uses up the preallocated WAL files, so that PostgreSQL must create one on the full disk. */
  private static void writeUntilItStops(PostgresProcess postgres) {
    try {
      await()
          .atMost(STOP_TIMEOUT)
          .ignoreExceptions()
          .until(
              () -> {
                if (postgres.isRunning()) {
                  postgres.rows().run("SELECT pg_logical_emit_message(false, 'campaign', 'full')");
                  postgres.rows().run("SELECT pg_switch_wal()");
                }
                return !postgres.isRunning();
              });
    } catch (ConditionTimeoutException e) {
      // The database is still running, so the fault is only a full disk.
    }
  }

  private static CampaignSchedule.Named settingsFault(
      String name, Supplier<PostgresProcess> postgres, Map<String, String> settings) {
    return fault(
        name,
        () -> {
          Rows rows = postgres.get().rows();
          settings.forEach(
              (setting, value) -> rows.run("ALTER SYSTEM SET %s = %s".formatted(setting, value)));
          rows.run("SELECT pg_reload_conf()");
        },
        () -> {
          Rows rows = postgres.get().rows();
          settings.keySet().forEach(setting -> rows.run("ALTER SYSTEM RESET " + setting));
          rows.run("SELECT pg_reload_conf()");
        });
  }

  /** The faults of a primary with standbys. Each fault waits for a healthy cluster first. */
  static List<CampaignSchedule.Named> ofCluster(PatroniCluster cluster) {
    return List.of(
        failoverFault("kill primary", cluster, PatroniMember::kill, PatroniMember::start),
        failoverFault("freeze primary", cluster, PatroniMember::freeze, PatroniMember::thaw),
        failoverFault("switch over", cluster, primary -> cluster.switchOver(), primary -> {}),
        new CampaignSchedule.Named(
            "pause standbys",
            random -> {
              List<PatroniMember> standbys = cluster.allBut(cluster.awaitHealthy());
              standbys.forEach(PatroniMember::freeze);
              sleepRandomTime(random);
              standbys.forEach(PatroniMember::thaw);
            }));
  }

  private static CampaignSchedule.Named failoverFault(
      String name,
      PatroniCluster cluster,
      Consumer<PatroniMember> inject,
      Consumer<PatroniMember> recover) {
    return new CampaignSchedule.Named(
        name,
        random -> {
          PatroniMember primary = cluster.awaitHealthy();
          inject.accept(primary);
          cluster.awaitTakeover(primary);
          sleepRandomTime(random);
          recover.accept(primary);
          cluster.awaitHealthy();
        });
  }

  static List<CampaignSchedule.Named> ofBroker(BrokerProcess broker, boolean withLongPause) {
    List<CampaignSchedule.Named> faults =
        new ArrayList<>(
            List.of(
                fault("kill broker", broker::kill, broker::restart),
                fault("stop broker", broker::stop, broker::restart),
                fault("pause broker", broker::pause, broker::resume)));
    if (withLongPause) {
      faults.add(longPause("pause broker beyond all limits", broker::pause, broker::resume));
    }
    broker
        .disk()
        .ifPresent(
            disk ->
                faults.add(
                    fault(
                        "fill broker disk",
                        () -> disk.fill(0),
                        () -> {
                          disk.free();
                          broker.restartIfStopped();
                        })));
    return faults;
  }

  static List<CampaignSchedule.Named> ofBrokerPair(BrokerPair pair) {
    return List.of(
        fault("kill primary broker", pair::killPrimary, pair::failBack),
        fault("freeze primary broker", pair::freezePrimary, pair::thawAndFailBack));
  }

  static List<CampaignSchedule.Named> ofProvider(ProviderServer provider) {
    return List.of(fault("provider answers 500 once", provider::failOnce, () -> {}));
  }

  private static CampaignSchedule.Named fault(String name, Runnable inject, Runnable recover) {
    return new CampaignSchedule.Named(
        name,
        random -> {
          inject.run();
          sleepRandomTime(random);
          recover.run();
        });
  }

  private static void sleepRandomTime(Random random) {
    CampaignSchedule.pass(random);
  }

  private static CampaignSchedule.Named longPause(String name, Runnable inject, Runnable recover) {
    return new CampaignSchedule.Named(
        name,
        random -> {
          inject.run();
          LockSupport.parkNanos(LONG_PAUSE.toNanos());
          recover.run();
        });
  }
}
