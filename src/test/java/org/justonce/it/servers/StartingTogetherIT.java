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
 * Tests that two servers can start together on one empty database. Other tests share these servers
 * and may already be using them, so this test, which runs beside the in-container ones, only reads.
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
