package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.justonce.background.MeasuredPurge;
import org.justonce.background.WakeUp;
import org.justonce.dialect.PurgeRule;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Log;
import org.justonce.productfiles.ImportQueue.Step;
import org.justonce.productfiles.ImportQueue.Task;
import org.justonce.spreadsheet.TableReader;

/**
 * The jobs of the product import. They read the files uploaded to this node, and apply the imports
 * that are ready, including imports that another node left unfinished.
 */
@ApplicationScoped
public class ImportJobs {

  private static final Log LOG = Log.of(ImportJobs.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);

  private static final long MEDIUM_BYTES = 10 << 20;
  private static final long TYPICAL_ROW_BYTES = 50;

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
  @Inject private UploadRoom uploadRoom;
  @Inject private MeasuredPurge purge;

  private final ImportQueue queue = new ImportQueue();
  private final List<Worker> workers =
      List.of(
          new Worker("small", 1 << 20, new WakeUp()),
          new Worker("medium", MEDIUM_BYTES, new WakeUp()),
          new Worker("large", Long.MAX_VALUE, new WakeUp()));

  /** A thread for files up to a size, so that no import has to wait for a much larger one. */
  private record Worker(String size, long maxBytes, WakeUp wakeUp) {}

  void schedule(@Observes JobSchedule jobs) {
    for (Worker worker : workers) {
      String name = "Import of " + worker.size() + " product files";
      jobs.every(INTERVAL, name, () -> work(worker), worker.wakeUp());
    }
    jobs.every(INTERVAL, "Import of products", this::enqueueReadyImports);
    jobs.every(
        HEARTBEAT_INTERVAL,
        "Care for imports",
        () -> {
          store.renewLeases(uploadRoom.importIds());
          store.abandonExpiredImports();
        });
    // This job is separate, because a long purge would let the leases of waiting files expire.
    jobs.every(
        HEARTBEAT_INTERVAL,
        "Purge of imported rows",
        () -> {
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
    Path path = file.file().path();
    long packedBytes = path.toFile().length();
    long sizeBytes = packedBytes > MEDIUM_BYTES ? packedBytes : TableReader.unpackedSize(path);
    enqueue(new Task(file.importId(), Step.READ, file.actor(), sizeBytes, () -> read(file)));
  }

  void onRollback(@Observes(during = TransactionPhase.AFTER_FAILURE) ReceivedFile file) {
    delete(file);
  }

  private void enqueueReadyImports() {
    for (ProductImport ready : store.findReadyToApply()) {
      long sizeBytes = ready.rowsRead() * TYPICAL_ROW_BYTES;
      enqueue(new Task(ready.id(), Step.APPLY, ready.actor(), sizeBytes, () -> apply(ready)));
    }
  }

  private void enqueue(Task task) {
    if (queue.add(task)) {
      wakeWorkers();
    }
  }

  private void work(Worker worker) {
    while (!Thread.currentThread().isInterrupted() && queue.runNext(worker.maxBytes())) {
      // The user's next task may need another worker.
      wakeWorkers();
    }
  }

  private void wakeWorkers() {
    workers.forEach(worker -> worker.wakeUp().now());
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
    } finally {
      delete(file);
    }
    enqueueReadyImports();
  }

  private void delete(ReceivedFile file) {
    uploadRoom.release(file.file().path());
    try {
      Files.deleteIfExists(file.file().path());
    } catch (IOException e) {
      LOG.warn("Cannot delete a file of products that was read", e);
    }
  }
}
