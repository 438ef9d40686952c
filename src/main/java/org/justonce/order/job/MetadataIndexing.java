package org.justonce.order.job;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import org.justonce.application.paging.ListCursor;
import org.justonce.order.search.MetadataBackfill;
import org.justonce.order.search.MetadataIndex;
import org.justonce.platform.PeriodicWork;
import org.justonce.platform.StoredInstant;

/** Keeps the index of metadata complete, on every node. The newest orders come first. */
@Singleton
@Startup
@DependsOn("PeriodicWork")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class MetadataIndexing {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** By then an order is committed or rolled back, whatever the clock of its node. */
  private static final Duration SETTLING = Duration.ofMinutes(5);

  private static final int BATCH = 500;

  @EJB private PeriodicWork work;

  private MetadataIndex index;
  private MetadataBackfill backfill;
  private boolean hasRun;

  /** For the container. */
  public MetadataIndexing() {}

  /** Without periodic work until the container has started it. */
  @Inject
  public MetadataIndexing(MetadataIndex index, MetadataBackfill backfill) {
    this.index = index;
    this.backfill = backfill;
  }

  @PostConstruct
  void begin() {
    if (!index.keys().isEmpty()) {
      work.every(INTERVAL, "Indexing of metadata", () -> catchUp(StoredInstant.now()));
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
