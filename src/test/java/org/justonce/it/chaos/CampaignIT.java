package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** A short form of the campaign. Its clocks are right, since a wrong one needs a C compiler. */
@OwnServers
@Order(RunOrder.LONG)
@ExtendWith(TestBedExtension.class)
@Tag("proof")
class CampaignIT {

  private static final int SERVER_BLOWS = 6;
  private static final int PART_BLOWS = 14;
  private static final int CLIENTS = 4;
  private static final long SEED = Long.getLong("campaign.seed", System.nanoTime());

  private final TestBed bed;

  CampaignIT(TestBed bed) {
    this.bed = bed;
  }

  @Test
  void whateverBreaksEverythingHappensOnce() throws Exception {
    CampaignAudit audit =
        new CampaignRun(bed, "short-campaign", SEED, CLIENTS, false, Optional.empty())
            .onTwoServers(
                (schedule, parts) -> schedule.strikeServers(SERVER_BLOWS),
                (schedule, parts) -> schedule.strikeParts(parts, PART_BLOWS));
    assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
  }
}
