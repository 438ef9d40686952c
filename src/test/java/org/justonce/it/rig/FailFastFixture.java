package org.justonce.it.rig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Closes the fail-fast switch, a flag in the shared database. While it is closed, orders fail.
 *
 * <p>Each node polls the switch, so both closing and opening wait for all nodes. Otherwise a slow
 * node could see the closed switch only after the next test has begun.
 */
public final class FailFastFixture {

  private FailFastFixture() {}

  /** Closes the switch on all shared nodes, runs the check, and opens the switch again. */
  public static void whileClosed(TestBed bed, Runnable check) {
    setMode(bed, "closed");
    try {
      awaitClosed(bed);
      check.run();
    } finally {
      setMode(bed, "automatic");
      awaitOpen(bed);
    }
  }

  public static void awaitClosed(TestBed bed) {
    awaitClosedGaugeOnAllNodes(bed, 1);
  }

  public static void awaitOpen(TestBed bed) {
    awaitClosedGaugeOnAllNodes(bed, 0);
  }

  private static void awaitClosedGaugeOnAllNodes(TestBed bed, int gauge) {
    for (Site node : bed.startedNodes()) {
      await()
          .until(() -> Metrics.of(node).value("justonce_fail_fast_closed{cause=manual}") == gauge);
    }
  }

  private static void setMode(TestBed bed, String mode) {
    byte[] setting = "{\"mode\":\"%s\",\"reason\":\"a test\"}".formatted(mode).getBytes(UTF_8);
    Call call = bed.onPostgres().as(Api.OPERATOR).call("PUT", Api.ADMIN + "/fail-fast", setting);
    assertThat(call.header("Content-Type", "application/json").send().status()).isEqualTo(200);
  }
}
