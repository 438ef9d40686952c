package org.justonce.it.rig;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Limits a test run to {@code -Dit.starts} application server starts, and prints each class's time
 * and starts. A shared server counts for the class that needs it first.
 */
public final class ServerStarts implements TestExecutionListener {

  private static final RunCosts COSTS =
      new RunCosts(Integer.getInteger("it.starts", Integer.MAX_VALUE));
  private static final ThreadLocal<String> CURRENT_CLASS = new InheritableThreadLocal<>();

  private final Map<String, Instant> startTimes = new ConcurrentHashMap<>();

  /** Counts a server start or restart, and fails the test that exceeds the limit. */
  public static void recordStart() {
    COSTS.recordStart(Objects.requireNonNullElse(CURRENT_CLASS.get(), "another thread"));
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    testClass(test)
        .ifPresent(
            name -> {
              CURRENT_CLASS.set(name);
              startTimes.put(name, Instant.now());
            });
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    testClass(test)
        .ifPresent(
            name -> COSTS.recordTime(name, Duration.between(startTimes.get(name), Instant.now())));
  }

  @Override
  public void testPlanExecutionFinished(TestPlan plan) {
    if (startTimes.keySet().stream().anyMatch(name -> name.endsWith("IT"))) {
      System.out.println(COSTS.table());
    }
  }

  private static Optional<String> testClass(TestIdentifier test) {
    return test.getSource().orElse(null) instanceof ClassSource source
        ? Optional.of(source.getClassName())
        : Optional.empty();
  }
}
