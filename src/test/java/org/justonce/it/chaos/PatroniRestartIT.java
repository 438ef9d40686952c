package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.TestBed;
import org.justonce.recovery.StartingNode;

/**
 * Tests that a starting node tells a restart of a Patroni cluster from a point-in-time recovery,
 * although both begin a new timeline.
 */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class PatroniRestartIT {
  private final TestBed bed;

  PatroniRestartIT(TestBed bed) {
    this.bed = bed;
  }

  @Test
  void aCleanRestartIsNoRecoveryButAPointInTimeRecoveryIs() throws Exception {
    try (PatroniCluster cluster = PatroniCluster.start(bed, "restart")) {
      PostgresDatabase database = cluster.createDatabase("restarted");
      database.migrate(false);
      assertThat(recoveriesAfterStartOfANode(database)).isEmpty();

      PatroniMember primary = cluster.awaitHealthy();
      stopAll(cluster, primary);
      cluster.startMembers(primary);
      assertThat(recoveriesAfterStartOfANode(database)).as("the primary stops last").isEmpty();

      primary.stop();
      PatroniMember successor = cluster.awaitTakeover(primary);
      stopAll(cluster, successor);
      cluster.startMembers(successor);
      assertThat(recoveriesAfterStartOfANode(database)).as("the primary stops first").isEmpty();
      assertThat(database.rows().count("SELECT timeline FROM heartbeat")).isGreaterThan(3);

      recoverToAPointInTime(cluster, database);
      assertThat(recoveriesAfterStartOfANode(database)).containsExactly("RESTORE");
    }
  }

  private static List<String> recoveriesAfterStartOfANode(PostgresDatabase database) {
    StartingNode.renewHeartbeat(database.dataSource());
    return database.rows().run("SELECT cause FROM recovery");
  }

  private static void stopAll(PatroniCluster cluster, PatroniMember last) {
    cluster.allBut(last).forEach(PatroniMember::stop);
    last.stop();
  }

  /** Recovers by hand and stops cleanly, so that Patroni's own start looks like a restart. */
  private static void recoverToAPointInTime(PatroniCluster cluster, PostgresDatabase database) {
    PatroniMember primary = cluster.awaitHealthy();
    cluster.run(
        "pg_basebackup -h 127.0.0.1 -p %d -U postgres -D database --checkpoint=fast --no-sync"
            .formatted(primary.port()));
    StartingNode.renewHeartbeat(database.dataSource());
    database.rows().run("SELECT pg_create_restore_point('target')");
    StartingNode.renewHeartbeat(database.dataSource());
    stopAll(cluster, primary);
    cluster.run(
        """
        touch database/recovery.signal
        cat > database/postgresql.auto.conf <<END
        restore_command = 'cp %1$s/pg_wal/%%f %%p'
        recovery_target_name = 'target'
        recovery_target_action = 'promote'
        END
        pg_ctl start -D database -o '-p %2$d'
        trap 'pg_ctl stop -D database; : > database/postgresql.auto.conf' EXIT
        until [ "$(psql -At -h 127.0.0.1 -p %2$d -U postgres -c 'SELECT pg_is_in_recovery()')" = f ]; do sleep 1; done
        """
            .formatted(primary.dataFolder(), Ports.free()));
    cluster.runDocumented(
        "run/backup.md", "patronictl remove", Map.of(), "justonce\nYes I am aware\n");
    cluster.members().forEach(member -> cluster.run("rm -r " + member.dataFolder()));
    cluster.run("mv database " + cluster.members().get(0).dataFolder());
    cluster.startMembers();
  }
}
