package org.justonce.idempotency;

import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.util.List;
import java.util.Optional;

/**
 * Reads and changes records as {@link IdempotencyRecord} entities. By queries, since a managed one
 * would stay as it was first read.
 *
 * <p>Transaction: mandatory.
 */
record RecordEntities(EntityManager entityManager) implements RecordAccess {

  private static final String OF_KEY = " WHERE r.tenant = :tenant AND r.idempotencyKey = :key";
  private static final String OF_OWNER = OF_KEY + " AND r.owner = :owner";

  @Override
  public Optional<StandingRecord> read(RecordId key) {
    List<?> rows =
        query(
                "SELECT r.fingerprint, r.state, r.leaseUntil, r.expiresAt, r.status, r.headers, r.body, CURRENT_TIMESTAMP FROM IdempotencyRecord r"
                    + OF_KEY,
                key)
            .getResultList();
    return rows.stream().findFirst().map(row -> StandingRecord.of((Object[]) row));
  }

  @Override
  public boolean isHeldBy(KeyClaim claim) {
    return !query("SELECT r.owner FROM IdempotencyRecord r", claim).getResultList().isEmpty();
  }

  @Override
  public boolean delete(KeyClaim claim) {
    return query("DELETE FROM IdempotencyRecord r", claim).executeUpdate() == 1;
  }

  private Query query(String jpql, KeyClaim claim) {
    return query(jpql + OF_OWNER, claim.id()).setParameter("owner", claim.owner());
  }

  private Query query(String jpql, RecordId key) {
    return entityManager
        .createQuery(jpql)
        .setParameter("tenant", key.tenant())
        .setParameter("key", key.key());
  }
}
