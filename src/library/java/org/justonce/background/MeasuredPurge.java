package org.justonce.background;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.dialect.PurgeRule;
import org.justonce.metrics.Meters;
import org.justonce.sql.Purge;

/**
 * Purges, and shows what that does on this node since its start: {@code justonce_purge_seconds},
 * how long each run has lasted that has not failed, and {@code justonce_purged_rows_total}, both by
 * table.
 */
@ApplicationScoped
public class MeasuredPurge {

  private static final Metadata RUNS =
      Metadata.builder()
          .withName("justonce_purge")
          .withDescription("Duration of purge runs.")
          .build();

  private static final Metadata ROWS =
      Metadata.builder()
          .withName("justonce_purged_rows")
          .withDescription("Rows deleted by purges.")
          .build();

  @Inject private Purge purge;
  @Inject private Meters metrics;

  /** As {@link Purge#run}. */
  public void run(PurgeRule rule, int batch, Duration pause) {
    Tag table = new Tag("table", rule.table());
    long begun = System.nanoTime();
    long deleted = purge.run(rule, batch, pause);
    metrics.timer(RUNS, table).accept(Duration.ofNanos(System.nanoTime() - begun));
    metrics.counter(ROWS, table).accept(deleted);
  }
}
