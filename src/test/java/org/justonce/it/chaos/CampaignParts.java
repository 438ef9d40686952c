package org.justonce.it.chaos;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Rows;
import org.justonce.it.rig.SmallDisk;

/** What can befall the database, the broker and the payment provider of a campaign. */
final class CampaignParts {

  /** Longer than a transaction may last, and than the driver waits for an answer. */
  private static final Duration BEYOND_ALL_LIMITS = Duration.ofSeconds(35);

  /** A full database that does not stop in this time is left as it is. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** Each commit takes at least 100 ms, the most that PostgreSQL offers. */
  private static final Map<String, String> SLOW =
      Map.of("commit_delay", "100000", "commit_siblings", "0");

  private static final Map<String, String> READ_ONLY =
      Map.of("default_transaction_read_only", "on");

  private CampaignParts() {}

  /**
   * The database, in a process that may be another one each time.
   *
   * @param merciless whether a pause lasts longer than anybody waits
   */
  static List<CampaignSchedule.Named> ofDatabase(
      Supplier<PostgresProcess> current, boolean merciless) {
    Runnable restart = () -> current.get().restart();
    Runnable pause = () -> current.get().pause();
    Runnable resume = () -> current.get().resume();
    List<CampaignSchedule.Named> parts =
        new ArrayList<>(
            List.of(
                part("kill database", () -> current.get().kill(), restart),
                part("stop database", () -> current.get().stop(), restart),
                part("pause database", pause, resume),
                settings("make database read-only", current, READ_ONLY),
                settings("slow down database disk", current, SLOW)));
    if (merciless) {
      parts.add(longPause("pause database beyond all limits", pause, resume));
    }
    current.get().disk().ifPresent(disk -> parts.addAll(ofDatabaseDisk(current.get(), disk)));
    return parts;
  }

  /** PostgreSQL may stop when it has no room, and is started again when it has. */
  private static List<CampaignSchedule.Named> ofDatabaseDisk(
      PostgresProcess postgres, SmallDisk disk) {
    Runnable free =
        () -> {
          disk.free();
          postgres.restart();
        };
    return List.of(
        part("fill database disk", () -> disk.fill(0), free),
        part(
            "fill database disk until the database stops",
            () -> {
              disk.fill(0);
              writeUntilItStops(postgres);
            },
            free));
  }

  /** It has some files for its log already, and needs another one when those are full. */
  private static void writeUntilItStops(PostgresProcess postgres) {
    try {
      await()
          .atMost(PATIENCE)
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
      // it goes on
    }
  }

  private static CampaignSchedule.Named settings(
      String name, Supplier<PostgresProcess> current, Map<String, String> settings) {
    return part(
        name,
        () -> {
          Rows rows = current.get().rows();
          settings.forEach(
              (setting, value) -> rows.run("ALTER SYSTEM SET %s = %s".formatted(setting, value)));
          rows.run("SELECT pg_reload_conf()");
        },
        () -> {
          Rows rows = current.get().rows();
          settings.keySet().forEach(setting -> rows.run("ALTER SYSTEM RESET " + setting));
          rows.run("SELECT pg_reload_conf()");
        });
  }

  /** A primary and its standbys. Each fault begins and ends with the whole cluster. */
  static List<CampaignSchedule.Named> ofCluster(PatroniCluster cluster) {
    return List.of(
        takeover("kill primary", cluster, PatroniMember::kill, PatroniMember::start),
        takeover("freeze primary", cluster, PatroniMember::freeze, PatroniMember::thaw),
        takeover("switch over", cluster, primary -> cluster.switchOver(), primary -> {}),
        new CampaignSchedule.Named(
            "pause standbys",
            random -> {
              List<PatroniMember> standbys = cluster.allBut(cluster.awaitWhole());
              standbys.forEach(PatroniMember::freeze);
              CampaignSchedule.pass(random);
              standbys.forEach(PatroniMember::thaw);
            }));
  }

  private static CampaignSchedule.Named takeover(
      String name,
      PatroniCluster cluster,
      Consumer<PatroniMember> strike,
      Consumer<PatroniMember> recover) {
    return new CampaignSchedule.Named(
        name,
        random -> {
          PatroniMember primary = cluster.awaitWhole();
          strike.accept(primary);
          cluster.awaitTakeover(primary);
          CampaignSchedule.pass(random);
          recover.accept(primary);
          cluster.awaitWhole();
        });
  }

  static List<CampaignSchedule.Named> ofBroker(BrokerProcess broker, boolean merciless) {
    List<CampaignSchedule.Named> parts =
        new ArrayList<>(
            List.of(
                part("kill broker", broker::kill, broker::restart),
                part("stop broker", broker::stop, broker::restart),
                part("pause broker", broker::pause, broker::resume)));
    if (merciless) {
      parts.add(longPause("pause broker beyond all limits", broker::pause, broker::resume));
    }
    broker
        .disk()
        .ifPresent(
            disk ->
                parts.add(
                    part(
                        "fill broker disk",
                        () -> disk.fill(0),
                        () -> {
                          disk.free();
                          broker.restartIfStopped();
                        })));
    return parts;
  }

  static List<CampaignSchedule.Named> ofPair(BrokerPair pair) {
    return List.of(
        part("kill primary broker", pair::killPrimary, pair::failBack),
        part("freeze primary broker", pair::freezePrimary, pair::thawAndFailBack));
  }

  static List<CampaignSchedule.Named> ofProvider(ProviderServer provider) {
    return List.of(part("provider answers 500 once", provider::failOnce, () -> {}));
  }

  private static CampaignSchedule.Named part(String name, Runnable strike, Runnable recover) {
    return new CampaignSchedule.Named(
        name,
        random -> {
          strike.run();
          CampaignSchedule.pass(random);
          recover.run();
        });
  }

  private static CampaignSchedule.Named longPause(String name, Runnable strike, Runnable recover) {
    return new CampaignSchedule.Named(
        name,
        random -> {
          strike.run();
          LockSupport.parkNanos(BEYOND_ALL_LIMITS.toNanos());
          recover.run();
        });
  }
}
