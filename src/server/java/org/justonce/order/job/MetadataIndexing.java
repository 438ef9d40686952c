package org.justonce.order.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.justonce.node.job.JobSchedule;
import org.justonce.node.paging.ListCursor;
import org.justonce.order.search.MetadataBackfill;
import org.justonce.order.search.MetadataIndex;
import org.justonce.sql.StoredInstant;

/** The periodic job that adds missing orders to the metadata index, newest first. */
@ApplicationScoped
public class MetadataIndexing {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** An order this old is committed or rolled back, even if its node's clock is off. */
  private static final Duration COMMIT_MARGIN = Duration.ofMinutes(5);

  private static final int BATCH_SIZE = 500;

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
    if (!index.searchableKeys().isEmpty()) {
      jobs.every(INTERVAL, "Indexing of metadata", () -> catchUp(StoredInstant.now()));
    }
  }

  /** Indexes missing orders. After a node's first run, it skips those within the commit margin. */
  public synchronized void catchUp(Instant now) {
    Instant cutoff = now.minus(COMMIT_MARGIN);
    List<String> keys = index.searchableKeys();
    Instant from = Collections.min(keys.stream().map(backfill::completeUntil).toList());
    ListCursor last = null;
    do {
      MetadataBackfill.Batch batch = backfill.read(from, hasRun ? cutoff : now, last, BATCH_SIZE);
      batch.unindexedOrderIds().forEach(backfill::index);
      if (Thread.currentThread().isInterrupted()) {
        return;
      }
      last = batch.last();
    } while (last != null);
    keys.forEach(key -> backfill.markComplete(key, cutoff));
    hasRun = true;
  }
}
