package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.ZooKeeper;

/**
 * The long chaos tests ("campaigns"). They inject faults ("blows", "strike") into the servers and
 * into the database, broker and provider ("parts"). See src/docs/contribute/long-tests.md.
 *
 * <p>Clients place orders and pay them through all channels, repeatedly and in any order, and retry
 * with the same key when a response is missing. Meanwhile:
 *
 * <ul>
 *   <li>servers are killed, also at chosen points of the code, paused, and given a wrong clock;
 *   <li>the database and the broker are killed, stopped and paused, sometimes for longer than any
 *       client waits;
 *   <li>the database becomes read-only or slow to commit, or its standby takes over;
 *   <li>the disks of the database, the broker and the logs fill up;
 *   <li>the payment provider returns 500;
 *   <li>the shop that receives webhooks dies, is slow, returns 500 or redirects;
 *   <li>connections are cut, reset, held and delayed, and the connection pool is emptied.
 * </ul>
 *
 * <p>At the end, {@link CampaignAudit} compares the database with the events and responses that
 * were received.
 */
@Tag("chaos")
class Campaign {

  private static final int SERVER_FAULTS = Integer.getInteger("campaign.server-blows");
  private static final int BACKEND_FAULTS = Integer.getInteger("campaign.part-blows");
  private static final int CLIENTS = Integer.getInteger("campaign.clients");
  private static final long SEED = Long.getLong("campaign.seed", System.nanoTime());
  private static final CampaignRun.FaultPlan SERVER_PLAN =
      (schedule, faults) -> schedule.strikeServers(SERVER_FAULTS);
  private static final CampaignRun.FaultPlan BACKEND_PLAN =
      (schedule, faults) -> schedule.strikeParts(faults, BACKEND_FAULTS);

  private final TestBed bed;
  private final CampaignRun run;

  Campaign(TestBed bed) {
    this.bed = bed;
    this.run = new CampaignRun(bed, "campaign", SEED, CLIENTS, true, Optional.empty());
  }

  @Test
  void onTwoServersWithPostgresAndAStandAloneBroker() throws Exception {
    CampaignAudit audit = run.onTwoServers(SERVER_PLAN, BACKEND_PLAN);
    assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
  }

  @Test
  void onTwoServersWithAStandbyOfTheDatabase() throws Exception {
    try (PatroniCluster cluster = PatroniCluster.start(bed, "campaign")) {
      CampaignAudit audit = run.onTwoServersWithStandby(cluster, SERVER_PLAN, BACKEND_PLAN);
      assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
    }
  }

  @Test
  void onTwoServersWithAReplicatedPairOfBrokers() throws Exception {
    try (ZooKeeper zooKeeper = new ZooKeeper();
        BrokerPair pair = BrokerPair.replicated(zooKeeper)) {
      CampaignAudit audit = run.onTwoServersWithPair(pair, SERVER_PLAN, BACKEND_PLAN);
      assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
    }
  }

  @Test
  void inTheMiddleOfRefunds() throws Exception {
    CampaignAudit audit =
        run.onTwoServers(
            (schedule, faults) -> schedule.killServersInRefunds(SERVER_FAULTS), BACKEND_PLAN);
    assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
  }

  @Test
  void onOneServerWithEmbeddedDatabaseAndBroker() throws Exception {
    CampaignAudit audit = run.onOneServer(SERVER_PLAN, BACKEND_PLAN);
    assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
  }
}
