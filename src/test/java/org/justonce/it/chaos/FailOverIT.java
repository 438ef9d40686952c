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

/** A short campaign in which the database is lost, and its standby takes over. */
@OwnServers
@Order(RunOrder.LONG)
@ExtendWith(TestBedExtension.class)
@Tag("proof")
@Tag("not-per-server")
class FailOverIT {

  private static final int CLIENTS = 4;
  private static final int SERVER_BLOWS = 2;
  private static final int FAIL_OVERS = 2;
  private static final long SEED = Long.getLong("campaign.seed", System.nanoTime());

  private final TestBed bed;

  FailOverIT(TestBed bed) {
    this.bed = bed;
  }

  @Test
  void whatWasAnsweredIsThereWhenTheStandbyHasTakenOver() throws Exception {
    CampaignAudit audit =
        new CampaignRun(bed, "fail-over", SEED, CLIENTS, false, Optional.empty())
            .onTwoServersWithStandby(
                (schedule, parts) -> schedule.strikeServers(SERVER_BLOWS),
                (schedule, parts) -> {
                  schedule.strikePart(parts, CampaignParts.PAUSE_STANDBY, 1);
                  schedule.strikePart(parts, CampaignParts.FAIL_OVER, FAIL_OVERS);
                });
    assertThat(audit.breaches()).as("seed %d", SEED).isEmpty();
  }
}
