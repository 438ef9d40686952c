package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.Release;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Two nodes of which one is upgraded by one release and then the other by two, while clients go on:
 * nodes of releases that follow each other share a database, which each of them changes, and reckon
 * fingerprints in their own ways.
 */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@Tag("proof")
@Tag("not-per-server")
class UpgradeIT {

  private static final int CLIENTS = 2;
  private static final long SEED = Long.getLong("campaign.seed", System.nanoTime());

  private final TestBed bed;

  UpgradeIT(TestBed bed) {
    this.bed = bed;
  }

  /**
   * Starts from the last release, if {@code -Dupgrade.from=} names its WAR, else from this build.
   */
  @Test
  void upgradesOfOneNodeAfterTheOtherLoseNoAnswerAndDoNothingTwice() throws Exception {
    Path from = Path.of(System.getProperty("upgrade.from", TestArchive.product().toString()));
    Path last = TestArchive.writeForCampaign(Release.LAST, from);
    CampaignAudit audit =
        new CampaignRun(bed, "upgrade", SEED, CLIENTS, last)
            .onTwoServers(
                (schedule, parts) -> {
                  upgrade(schedule, 0, Release.EXPANDING);
                  upgrade(schedule, 1, Release.CONTRACTING);
                },
                (schedule, parts) -> {});
    assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
  }

  private static void upgrade(CampaignSchedule schedule, int node, Release next) {
    schedule.upgradeServer(
        node, TestArchive.writeForCampaign(next, TestArchive.product()), next.version());
  }
}
