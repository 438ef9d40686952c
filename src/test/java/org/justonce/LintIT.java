package org.justonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Maven;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ProcessEnd;
import org.justonce.it.rig.RunOrder;

/** Runs the lint build in parallel with the integration tests, which saves several minutes. */
@OwnServers
@Order(RunOrder.FIRST)
@Tag("not-per-server")
class LintIT {

  @Test
  void theSourcesAreFormattedAndPassErrorProne() throws IOException {
    Path log = Path.of("target", "lint.log");
    Process maven = Maven.command(Path.of("."), log, "test-compile", "-Plint").start();
    try {
      await("the lint build ends").atMost(Duration.ofMinutes(30)).until(() -> !maven.isAlive());
      assertThat(maven.exitValue()).as("%s", Files.readString(log)).isZero();
    } finally {
      ProcessEnd.kill(maven);
    }
  }
}
