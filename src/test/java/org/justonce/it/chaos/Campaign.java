package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.ZooKeeper;

/**
 * The long chaos tests ("campaigns"), which inject faults into the servers and into the database,
 * broker and provider ("parts"). See src/docs/contributing.md.
 */
@Tag("chaos")
class Campaign {

  private static final int SERVER_FAULTS = Integer.getInteger("campaign.server-blows");
  private static final int PART_FAULTS = Integer.getInteger("campaign.part-blows");
  private static final int CLIENTS = Integer.getInteger("campaign.clients");
  private static final long SEED = Long.getLong("campaign.seed", System.nanoTime());

  private final TestBed bed;
  private final CampaignRun run;

  Campaign(TestBed bed) {
    this.bed = bed;
    this.run = new CampaignRun(bed, "campaign", SEED, CLIENTS, true, Optional.empty());
  }

  @Test
  void onTwoServersWithPostgresAndAStandAloneBroker() throws Exception {
    CampaignAudit audit =
        run.onTwoServers(
            (schedule, parts) -> schedule.strikeServers(SERVER_FAULTS),
            (schedule, parts) -> schedule.strikeParts(parts, PART_FAULTS));
    assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
  }

  @Test
  void onTwoServersWithAStandbyOfTheDatabase() throws Exception {
    try (PatroniCluster cluster = PatroniCluster.start(bed, "campaign")) {
      CampaignAudit audit =
          run.onTwoServersWithStandby(
              cluster,
              (schedule, parts) -> schedule.strikeServers(SERVER_FAULTS),
              (schedule, parts) -> schedule.strikeParts(parts, PART_FAULTS));
      assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
    }
  }

  @Test
  void onTwoServersWithAReplicatedPairOfBrokers() throws Exception {
    try (ZooKeeper quorum = new ZooKeeper();
        BrokerPair pair = BrokerPair.replicated(quorum)) {
      CampaignAudit audit =
          run.onTwoServersWithPair(
              pair,
              (schedule, parts) -> schedule.strikeServers(SERVER_FAULTS),
              (schedule, parts) -> schedule.strikeParts(parts, PART_FAULTS));
      assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
    }
  }

  @Test
  void inTheMiddleOfRefunds() throws Exception {
    CampaignAudit audit =
        run.onTwoServers(
            (schedule, parts) -> schedule.killServersInRefunds(SERVER_FAULTS),
            (schedule, parts) -> schedule.strikeParts(parts, PART_FAULTS));
    assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
  }

  @Test
  void onOneServerWithEmbeddedDatabaseAndBroker() throws Exception {
    CampaignAudit audit =
        run.onOneServer(
            (schedule, parts) -> schedule.strikeServers(SERVER_FAULTS),
            (schedule, parts) -> schedule.strikeParts(parts, PART_FAULTS));
    assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
  }
}
