package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.TestBed;

/**
 * Campaigns against the product with one of its protections taken out, to see that they notice. One
 * in the normal build, all by a command; see src/docs/contribute/long-tests.md.
 *
 * <p>A run fails unless the matching invariant breaks. {@code -Dcampaign.without=inbox,fence}
 * chooses among the values of {@link Protection}.
 */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@Tag("proof")
@Tag("not-per-server")
@Tag("weakened-chaos")
class WeakenedCampaignIT {

  private static final int CLIENTS = 6;
  private static final long SEED = Long.getLong("campaign.seed", System.nanoTime());

  private final TestBed bed;

  WeakenedCampaignIT(TestBed bed) {
    this.bed = bed;
  }

  static Stream<Protection> without() {
    return Arrays.stream(System.getProperty("campaign.without", "inbox").split(","))
        .map(name -> Protection.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')));
  }

  @ParameterizedTest
  @MethodSource("without")
  void aMissingProtectionIsNoticed(Protection protection) throws Exception {
    String name = "without-" + protection.name().toLowerCase(Locale.ROOT).replace('_', '-');
    CampaignAudit audit =
        new CampaignRun(bed, name, SEED, CLIENTS, false, Optional.of(protection))
            .onTwoServers(
                (schedule, parts) -> schedule.strikeServers(protection.blow(), protection.blows()),
                (schedule, parts) -> {});
    assertThat(audit.brokenInvariants()).containsAll(protection.broken());
  }
}
