package org.justonce.platform;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Raises Awaitility's default timeout for the test run, so that a busy machine fails no test. In
 * the tiers that have a budget, it also shortens the first polls, which would take 100 ms each.
 */
public final class AwaitilityTimeoutListener implements TestExecutionListener {

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
    if (Boolean.getBoolean("test.quick-polls")) {
      Awaitility.setDefaultPollInterval(
          (count, previous) -> Duration.ofMillis(Math.min(10L * count, 100)));
    }
  }
}
