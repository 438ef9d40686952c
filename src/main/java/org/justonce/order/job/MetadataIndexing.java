package org.justonce.order.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import org.justonce.application.job.JobSchedule;
import org.justonce.application.paging.ListCursor;
import org.justonce.order.search.MetadataBackfill;
import org.justonce.order.search.MetadataIndex;
import org.justonce.platform.StoredInstant;

/** Keeps the index of metadata complete, on every node. The newest orders come first. */
@ApplicationScoped
public class MetadataIndexing {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** By then an order is committed or rolled back, whatever the clock of its node. */
  private static final Duration SETTLING = Duration.ofMinutes(5);

  private static final int BATCH = 500;

  private MetadataIndex index;
  private MetadataBackfill backfill;
  private boolean hasRun;

  /** For the container. */
  public MetadataIndexing() {}

  @Inject
  public MetadataIndexing(MetadataIndex index, MetadataBackfill backfill) {
    this.index = index;
    this.backfill = backfill;
  }

  void schedule(@Observes JobSchedule jobs) {
    if (!index.keys().isEmpty()) {
      jobs.every(INTERVAL, "Indexing of metadata", () -> catchUp(StoredInstant.now()));
    }
  }

  /** Indexes the orders that have settled. The first run of a node also takes the newer ones. */
  public synchronized void catchUp(Instant now) {
    Instant settled = now.minus(SETTLING);
    for (String key : index.keys()) {
      Instant from = backfill.completeUntil(key);
      ListCursor last = null;
      do {
        MetadataBackfill.Batch batch =
            backfill.read(key, from, hasRun ? settled : now, last, BATCH);
        for (String order : batch.missing()) {
          backfill.index(order, key);
        }
        if (Thread.currentThread().isInterrupted()) {
          return;
        }
        last = batch.last();
      } while (last != null);
      backfill.noteComplete(key, settled);
    }
    hasRun = true;
  }
}
