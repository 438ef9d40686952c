package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.justonce.platform.Database;
import org.justonce.platform.StoredInstant;

/** Imports and how far they are. */
@ApplicationScoped
class ImportStore {

  /** After so long without a sign of its reader an import is lost. */
  static final Duration ALIVE = Duration.ofSeconds(60);

  /** As long as one batch may take, and then another node goes on. */
  private static final Duration APPLYING = Duration.ofSeconds(30);

  static final Duration LONGEST_PREVIEW = Duration.ofHours(1);

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private ImportRows rows;

  /** For the container. */
  ImportStore() {}

  ImportStore(EntityManager entityManager, Database database, ImportRows rows) {
    this.entityManager = entityManager;
    this.database = database;
    this.rows = rows;
  }

  /** Begins an import. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  ProductImport begin(String actor, boolean dryRun) {
    ProductImport begun = new ProductImport(actor, dryRun, StoredInstant.now().plus(ALIVE));
    entityManager.persist(begun);
    return begun;
  }

  /** Transaction: required. */
  @Transactional
  Optional<ProductImport> find(String id) {
    database.connect();
    return Optional.ofNullable(entityManager.find(ProductImport.class, id));
  }

  /**
   * Keeps rows that were read.
   *
   * <p>Transaction: a new one.
   *
   * @throws IllegalStateException when the import was given up
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void stage(String id, List<StagedLine> lines) {
    int reading =
        database.execute(
            """
            UPDATE product_import SET rows_read = rows_read + ?, alive_until = %s
            WHERE id = ? AND state = 'READING'"""
                .formatted(database.nowPlus(ALIVE)),
            lines.size(),
            id);
    if (reading != 1) {
      throw new IllegalStateException("the import was given up");
    }
    rows.add(id, lines);
  }

  /** Ends the reading of a file, unless the import was given up. Transaction: a new one. */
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
        report.isRight() ? 1 : 0,
        id);
  }

  /**
   * Lets a previewed import be applied, unless it is too old: the stock that somebody has counted
   * is no longer true then. Transaction: mandatory.
   *
   * @return whether it is being applied now
   */
  @Transactional(Transactional.TxType.MANDATORY)
  boolean confirm(ProductImport previewed) {
    boolean isConfirmed =
        database.execute(
                """
                UPDATE product_import SET state = 'APPLYING'
                WHERE id = ? AND state = 'PREVIEWED' AND started_at > %s"""
                    .formatted(database.nowPlus(LONGEST_PREVIEW.negated())),
                previewed.id())
            == 1;
    entityManager.refresh(previewed);
    return isConfirmed || previewed.state() == ImportState.APPLYING;
  }

  /** Says that the files of these imports are still to be read. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void keepAlive(List<String> ids) {
    if (!ids.isEmpty()) {
      database.executeBatch(
          "UPDATE product_import SET alive_until = %s WHERE id = ? AND state = 'READING'"
              .formatted(database.nowPlus(ALIVE)),
          ids.stream().map(id -> new Object[] {id}).toList());
    }
  }

  /** Gives up an import whose file could not be read to its end. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void giveUp(String id) {
    database.execute(
        "UPDATE product_import SET state = 'LOST' WHERE id = ? AND state = 'READING'", id);
  }

  /** Gives up what no server reads any more. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void giveUpLost() {
    database.execute(
        "UPDATE product_import SET state = 'LOST' WHERE state = 'READING' AND alive_until < "
            + database.now());
  }

  /**
   * Imports that wait to be applied, and those that a server has left in the middle. Transaction: a
   * new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<ProductImport> toApply() {
    database.connect();
    return entityManager
        .createQuery(
            "SELECT i FROM ProductImport i WHERE i.state = :state AND i.aliveUntil <= CURRENT_TIMESTAMP ORDER BY i.id",
            ProductImport.class)
        .setParameter("state", ImportState.APPLYING)
        .getResultList();
  }

  /**
   * Applies the next rows, and forgets them in the same transaction. Nobody else applies rows of
   * the import meanwhile.
   *
   * <p>Transaction: a new one.
   *
   * @return whether there may be more
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  boolean applyNext(ProductImport ready, ImportApplication.Change change) {
    String id = ready.id();
    boolean isMine =
        database.execute(
                "UPDATE product_import SET alive_until = %s WHERE id = ? AND state = 'APPLYING'"
                    .formatted(database.nowPlus(APPLYING)),
                id)
            == 1;
    List<ProductLine> next = isMine ? rows.next(ready) : List.of();
    if (!next.isEmpty()) {
      change.apply(next);
      rows.remove(id, next);
      database.execute(
          "UPDATE product_import SET rows_applied = rows_applied + ? WHERE id = ?",
          next.size(),
          id);
    } else if (isMine) {
      database.execute("UPDATE product_import SET state = 'DONE' WHERE id = ?", id);
    }
    return !next.isEmpty();
  }
}
