package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.TestBed;

/**
 * A short chaos test with faults in the servers and in the database, broker and provider ("parts").
 * It does not skew clocks, because that needs a C compiler.
 */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@Tag("not-per-server")
class CampaignIT {

  private static final int SERVER_FAULTS = 6;
  private static final int BACKEND_FAULTS = 14;
  private static final int CLIENTS = 4;
  private static final long FIXED_SEED = 1;

  private final TestBed bed;

  CampaignIT(TestBed bed) {
    this.bed = bed;
  }

  @Test
  @Tag("landing")
  void withAFixedSeedEverythingHappensOnce() throws Exception {
    run("fixed-campaign", FIXED_SEED, SERVER_FAULTS / 2, BACKEND_FAULTS / 2);
  }

  @Test
  @Tag("proof")
  void withARandomSeedEverythingHappensOnce() throws Exception {
    run(
        "short-campaign",
        Long.getLong("campaign.seed", System.nanoTime()),
        SERVER_FAULTS,
        BACKEND_FAULTS);
  }

  private void run(String name, long seed, int serverFaults, int backendFaults) throws Exception {
    CampaignAudit audit =
        new CampaignRun(bed, name, seed, CLIENTS, false, Optional.empty())
            .onTwoServers(
                (schedule, faults) -> schedule.strikeServers(serverFaults),
                (schedule, faults) -> schedule.strikeParts(faults, backendFaults));
    assertThat(audit.breaches()).as("seed %d", seed).isEmpty();
  }
}
