package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/** Stores product imports, their state and their progress. */
@ApplicationScoped
class ImportStore {

  /** An import is abandoned (LOST) if the node reading its file sends no heartbeat this long. */
  static final Duration READING_LEASE = Duration.ofSeconds(60);

  /** The time allowed for one batch, after which another node continues the import. */
  private static final Duration APPLYING_LEASE = Duration.ofSeconds(30);

  static final Duration PREVIEW_LIFETIME = Duration.ofHours(1);

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private StagedRowStore stagedRows;

  /** For the container. */
  ImportStore() {}

  ImportStore(EntityManager entityManager, Database database, StagedRowStore stagedRows) {
    this.entityManager = entityManager;
    this.database = database;
    this.stagedRows = stagedRows;
  }

  /** Begins an import. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  ProductImport begin(String actor, boolean dryRun) {
    ProductImport productImport =
        new ProductImport(actor, dryRun, StoredInstant.now().plus(READING_LEASE));
    entityManager.persist(productImport);
    return productImport;
  }

  /** Transaction: required. */
  @Transactional
  Optional<ProductImport> find(String id) {
    database.connect();
    return Optional.ofNullable(entityManager.find(ProductImport.class, id));
  }

  /**
   * Stores rows until they are applied, and renews the import's lease. Transaction: a new one.
   *
   * @throws IllegalStateException if the import was marked as lost
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void stage(String id, List<StagedLine> lines) {
    int updatedRows =
        database.execute(
            """
            UPDATE product_import SET rows_read = rows_read + ?, alive_until = %s
            WHERE id = ? AND state = 'READING'"""
                .formatted(database.nowPlus(READING_LEASE)),
            lines.size(),
            id);
    if (updatedRows != 1) {
      throw new IllegalStateException("the import was given up");
    }
    stagedRows.add(id, lines);
  }

  /** Stores the report and the next state, unless the import is LOST. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void endReading(String id, ImportReport report) {
    database.execute(
        """
        UPDATE product_import SET report = ?, alive_until = %s,
          state = CASE WHEN ? = 0 THEN 'REFUSED' WHEN dry_run = 1 THEN 'PREVIEWED'
            ELSE 'APPLYING' END
        WHERE id = ? AND state = 'READING'"""
            .formatted(database.now()),
        report.json().toString(),
        report.isValid() ? 1 : 0,
        id);
  }

  /**
   * Confirms a dry run (preview) so that it is applied, unless it has expired, since its stock
   * counts would be stale. Transaction: mandatory.
   *
   * @return whether the import is now being applied
   */
  @Transactional(Transactional.TxType.MANDATORY)
  boolean tryConfirm(ProductImport productImport) {
    boolean isConfirmed =
        database.execute(
                """
                UPDATE product_import SET state = 'APPLYING'
                WHERE id = ? AND state = 'PREVIEWED' AND started_at > %s"""
                    .formatted(database.nowPlus(PREVIEW_LIFETIME.negated())),
                productImport.id())
            == 1;
    entityManager.refresh(productImport);
    return isConfirmed || productImport.state() == ImportState.APPLYING;
  }

  /** Renews the leases of imports whose files are still to be read. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void renewLeases(List<String> ids) {
    if (!ids.isEmpty()) {
      database.executeBatch(
          "UPDATE product_import SET alive_until = %s WHERE id = ? AND state = 'READING'"
              .formatted(database.nowPlus(READING_LEASE)),
          ids.stream().map(id -> new Object[] {id}).toList());
    }
  }

  /** Gives up an import whose file could not be read to its end. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void markLost(String id) {
    database.execute(
        "UPDATE product_import SET state = 'LOST' WHERE id = ? AND state = 'READING'", id);
  }

  /** Marks imports as lost whose reading lease has expired. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void abandonExpiredImports() {
    database.execute(
        "UPDATE product_import SET state = 'LOST' WHERE state = 'READING' AND alive_until < "
            + database.now());
  }

  /** Finds the imports that wait to be applied or were interrupted. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<ProductImport> findReadyToApply() {
    database.connect();
    return entityManager
        .createQuery(
            "SELECT i FROM ProductImport i WHERE i.state = :state AND i.aliveUntil <= CURRENT_TIMESTAMP ORDER BY i.id",
            ProductImport.class)
        .setParameter("state", ImportState.APPLYING)
        .getResultList();
  }

  /**
   * Applies and deletes the next batch of rows, under a lock on the import. Transaction: a new one.
   *
   * @return whether more rows may be left
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  boolean applyNext(ProductImport productImport, Consumer<List<ProductLine>> handler) {
    String id = productImport.id();
    boolean isLocked =
        database.execute(
                "UPDATE product_import SET alive_until = %s WHERE id = ? AND state = 'APPLYING'"
                    .formatted(database.nowPlus(APPLYING_LEASE)),
                id)
            == 1;
    List<ProductLine> batch = isLocked ? stagedRows.nextBatch(productImport) : List.of();
    if (!batch.isEmpty()) {
      handler.accept(batch);
      stagedRows.remove(id, batch);
      database.execute(
          "UPDATE product_import SET rows_applied = rows_applied + ? WHERE id = ?",
          batch.size(),
          id);
    } else if (isLocked) {
      database.execute("UPDATE product_import SET state = 'DONE' WHERE id = ?", id);
    }
    return !batch.isEmpty();
  }
}
