package org.justonce.idempotency;

import jakarta.persistence.EntityManager;
import java.util.Optional;
import java.util.Set;
import org.justonce.platform.Database;

/** One record. A change says whether the claim still held its key. Transaction: mandatory. */
interface RecordAccess {

  /**
   * By the entity if the persistence unit has it, and its mapping fits the database. Users of the
   * library need not list it.
   */
  static RecordAccess of(EntityManager entityManager, Database database) {
    boolean isMapped =
        Set.of("postgresql", "derby").contains(database.kind())
            && entityManager.getMetamodel().getEntities().stream()
                .anyMatch(entity -> entity.getJavaType() == IdempotencyRecord.class);
    return isMapped ? new RecordEntities(entityManager) : new RecordRows(database);
  }

  Optional<StandingRecord> read(RecordId key);

  boolean isHeldBy(KeyClaim claim);

  boolean delete(KeyClaim claim);
}
