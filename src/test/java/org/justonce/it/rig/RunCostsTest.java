package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the limit on server starts, and the report of time and starts per test class. */
class RunCostsTest {

  private final RunCosts costs = new RunCosts(2);

  @Test
  void aServerStartAboveTheLimitFailsAndListsTheStartsByClass() {
    costs.recordStart("OneIT");
    costs.recordStart("OneIT");

    assertThatThrownBy(() -> costs.recordStart("OtherIT"))
        .hasMessageContainingAll("2 servers", "OneIT=2, OtherIT=1");
  }

  @Test
  void theTableHasSecondsAndStartsOfEachClass() {
    costs.recordTime("FastIT", Duration.ofSeconds(1));
    costs.recordStart("SlowIT");
    costs.recordTime("SlowIT", Duration.ofSeconds(30));

    assertThat(costs.table().lines())
        .containsExactly(
            "seconds starts  class",
            "     30      1  SlowIT",
            "      1      0  FastIT",
            "Server starts: 1 of 2");
  }
}
