package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/**
 * Starts the two shared nodes at the same time, while the in-container tests run. This test only
 * reads, because other tests may already be using the nodes.
 */
@Execution(ExecutionMode.CONCURRENT)
@Order(RunOrder.FIRST)
@Tag("not-per-server")
class StartingTogetherIT {

  @Test
  void twoNodesOnAnEmptyDatabaseApplyEachMigrationOnce(TestBed bed) {
    Site second = bed.secondNode();

    assertThat(bed.onPostgres().server().isServing()).isTrue();
    assertThat(second.rows().run("SELECT version FROM schema_history"))
        .contains("1", "30")
        .doesNotHaveDuplicates();
  }
}
