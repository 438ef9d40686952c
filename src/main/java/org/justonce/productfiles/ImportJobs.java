package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.justonce.application.job.JobSchedule;
import org.justonce.platform.Log;
import org.justonce.platform.MeasuredPurge;
import org.justonce.platform.PurgeRule;
import org.justonce.platform.WakeUp;

/**
 * The jobs of the product import. They read the files uploaded to this node one at a time, and
 * apply the imports that are ready, including imports that another node left unfinished.
 */
@ApplicationScoped
public class ImportJobs {

  private static final Log LOG = Log.of(ImportJobs.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);

  private static final int PURGE_BATCH = 10;
  private static final Duration PURGE_PAUSE = Duration.ofMillis(20);
  private static final PurgeRule OLD_IMPORTS =
      new PurgeRule(
          "product_import",
          List.of("id"),
          "started_at",
          Duration.ofDays(30),
          "state NOT IN ('READING', 'APPLYING')");

  @Inject private ImportStore store;
  @Inject private StagedRowStore stagedRows;
  @Inject private ProductFileReader reader;
  @Inject private ImportApplier applier;
  @Inject private MeasuredPurge purge;

  private final ConcurrentLinkedDeque<ReceivedFile> unreadFiles = new ConcurrentLinkedDeque<>();
  private final WakeUp wakeUp = new WakeUp();

  void schedule(@Observes JobSchedule jobs) {
    jobs.every(INTERVAL, "Import of products", this::readAndApply, wakeUp);
    jobs.every(
        HEARTBEAT_INTERVAL,
        "Care for imports",
        () -> {
          store.renewLeases(unreadFiles.stream().map(ReceivedFile::importId).toList());
          store.abandonExpiredImports();
          while (stagedRows.purgeBatch() && !Thread.currentThread().isInterrupted()) {
            // The condition deletes one batch of rows each time.
          }
        });
    jobs.every(
        Duration.ofHours(1),
        "Purge of old imports",
        () -> purge.run(OLD_IMPORTS, PURGE_BATCH, PURGE_PAUSE));
  }

  void onCommit(@Observes(during = TransactionPhase.AFTER_SUCCESS) ReceivedFile file) {
    unreadFiles.add(file);
    wakeUp.now();
  }

  void onRollback(@Observes(during = TransactionPhase.AFTER_FAILURE) ReceivedFile file) {
    delete(file);
  }

  private void readAndApply() {
    for (ReceivedFile file = unreadFiles.peek(); file != null; file = unreadFiles.peek()) {
      try {
        read(file);
      } finally {
        unreadFiles.remove(file);
        delete(file);
      }
      // Apply now, so that the next file is compared with the updated products.
      store.findReadyToApply().forEach(this::apply);
    }
    store.findReadyToApply().forEach(this::apply);
  }

  /** A failed import does not block other imports, and is retried when its lease expires. */
  private void apply(ProductImport productImport) {
    try {
      applier.apply(productImport);
    } catch (RuntimeException e) {
      LOG.warn("An import of products stopped in the middle; it goes on soon", e);
    }
  }

  private void read(ReceivedFile file) {
    try {
      store.endReading(file.importId(), reader.read(file.importId(), file.file()));
    } catch (IOException | RuntimeException e) {
      LOG.error("Cannot read a file of products", e);
      store.markLost(file.importId());
    }
  }

  private static void delete(ReceivedFile file) {
    try {
      Files.deleteIfExists(file.file().path());
    } catch (IOException e) {
      LOG.warn("Cannot delete a file of products that was read", e);
    }
  }
}
