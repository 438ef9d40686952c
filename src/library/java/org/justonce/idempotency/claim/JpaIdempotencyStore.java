package org.justonce.idempotency.claim;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.Query;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.Claim;
import org.justonce.idempotency.IdempotencyRecord;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.PostponedChanges;
import org.justonce.sql.StoredInstant;

/**
 * Persists {@link IdempotencyRecord} entities in the transaction of the protected operation.
 *
 * <p>Records are read, completed and deleted through the entity manager. A write is one statement
 * that names the claim's owner, so it needs no read before it, and changes nothing after a
 * takeover. Claims and renewals use JDBC, because they must not wait for locks.
 *
 * <p>That needs a host that lists the entity, as {@link RecordMapping} says. In other hosts {@link
 * RecordRows} does the same by JDBC, and so do the two shortcuts of {@link #complete} and {@link
 * #finderWithoutTransaction}.
 */
@NodeSingleton
public class JpaIdempotencyStore implements IdempotencyStore {

  /** A record can be purged or taken over between two statements; the claim then starts again. */
  private static final int MAX_ATTEMPTS = 5;

  private static final String WHERE_KEY = " WHERE r.tenant = :tenant AND r.idempotencyKey = :key";
  private static final String WHERE_OWNER = WHERE_KEY + " AND r.owner = :owner";

  /** A fingerprint that no record has. */
  private static final String NO_FINGERPRINT = "";

  @Inject @LayersUnit private EntityManager entityManager;
  @Inject private Database database;
  @Inject private Tombstones tombstones;

  /** Whether the persistence unit maps the entity on EclipseLink. */
  private boolean isMapped;

  private Optional<PostponedChanges> postponed = Optional.empty();
  private Optional<DataSource> dataSource = Optional.empty();

  /** For the container. */
  JpaIdempotencyStore() {}

  /** Creates a store without the shortcuts, for use outside a container. */
  public JpaIdempotencyStore(
      EntityManager entityManager, boolean isMapped, Optional<Duration> tombstoneLifetime) {
    this.entityManager = entityManager;
    this.isMapped = isMapped;
    this.database = new Database(entityManager);
    this.tombstones = new Tombstones(database, tombstoneLifetime);
  }

  @Inject
  void configure(
      RecordMapping mapping,
      PostponedChanges changes,
      @LayersUnit Instance<DataSource> dataSources) {
    isMapped = mapping.isAvailable();
    postponed = Optional.of(changes);
    dataSource = dataSources.stream().findFirst();
  }

  @Override
  public ClaimResult claim(KeyClaim claim, Duration wait) {
    IdempotencyRecord record = IdempotencyRecord.claimedBy(claim);
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Claim outcome = insert(record, claim, wait);
      Optional<IdempotencyRecord> existing =
          outcome == Claim.LOST ? read(claim.id()) : Optional.empty();
      if (existing.isPresent()) {
        Optional<ClaimResult> result = existing.get().compare(claim);
        if (result.isPresent()) {
          return result.get();
        }
        outcome = takeOver(existing.get(), record, claim, wait);
      }
      if (outcome == Claim.WON) {
        // From here on the operation may postpone writes, because complete() will send them.
        postponed.ifPresent(PostponedChanges::expect);
        return tombstones.has(claim.id()) ? new ClaimResult.Expired() : new ClaimResult.Claimed();
      }
      if (outcome == Claim.HELD) {
        break;
      }
    }
    return new ClaimResult.Running(false);
  }

  /**
   * Inserts the record by JDBC, on the entity manager's connection. The primary key decides between
   * concurrent requests, and the loser must go on to read the winner's record. With {@code
   * persist}, it would wait for the winner's whole operation, and JPA would then mark its
   * transaction for rollback.
   */
  private Claim insert(IdempotencyRecord record, KeyClaim claim, Duration wait) {
    String sql =
        "INSERT INTO idempotency_record ("
            + (claim.request() == null ? "" : "first_request, ")
            + "tenant, idempotency_key, fingerprint, state, owner, lease_until, created_at, expires_at)"
            + (claim.request() == null ? " VALUES (?, ?, ?, ?, ?, " : " VALUES (?, ?, ?, ?, ?, ?, ")
            + String.join(
                ", ", leaseEnd(claim), database.now(), database.nowPlus(claim.retention()))
            + ")";
    return database.claimByInsert(
        sql,
        wait,
        withFirstRequest(
            claim,
            record.id().tenant(),
            record.id().key(),
            record.fingerprint().value(),
            record.state().name(),
            record.owner()));
  }

  /**
   * Replaces an expired or abandoned record. The condition repeats {@link
   * IdempotencyRecord#compare}, because the row may have changed since it was read.
   */
  private Claim takeOver(
      IdempotencyRecord existing, IdempotencyRecord record, KeyClaim claim, Duration wait) {
    return database.claimByUpdate(
        """
        UPDATE idempotency_record
        SET %4$sfingerprint = ?, state = 'PROCESSING', owner = ?, lease_until = %1$s, status = NULL,
          headers = NULL, body = NULL, created_at = %2$s, completed_at = NULL, expires_at = %3$s
        WHERE tenant = ? AND idempotency_key = ?
          AND (lease_until <= %2$s AND fingerprint = ?
            OR expires_at <= %2$s AND (lease_until IS NULL OR lease_until <= %2$s))"""
            .formatted(
                leaseEnd(claim),
                database.now(),
                database.nowPlus(claim.retention()),
                claim.request() == null ? "" : "first_request = ?, "),
        wait,
        withFirstRequest(
            claim,
            record.fingerprint().value(),
            record.owner(),
            record.id().tenant(),
            record.id().key(),
            claim.takesOver()
                ? claim
                    .fingerprint()
                    .inVersionOf(existing.fingerprint().value())
                    .orElse(NO_FINGERPRINT)
                : NO_FINGERPRINT));
  }

  /** Prepends {@code first_request}, which the entity does not map because older tables lack it. */
  private static Object[] withFirstRequest(KeyClaim claim, Object... values) {
    return Stream.concat(Stream.ofNullable(claim.request()), Stream.of(values)).toArray();
  }

  private String leaseEnd(KeyClaim claim) {
    return claim.isLeased() ? database.nowPlus(claim.lease()) : "NULL";
  }

  /**
   * Flushes the operation's changes first, so that they fail before the commit. The writes that the
   * operation has postponed, such as a new order, run here, in one round trip with the record.
   */
  @Override
  public boolean complete(KeyClaim claim, StoredResponse response) {
    IdempotencyRecord record = IdempotencyRecord.claimedBy(claim);
    record.complete(response);
    entityManager.flush();
    List<SqlChange> postponedWrites = postponed.map(PostponedChanges::take).orElse(List.of());
    boolean held =
        (isMapped && postponedWrites.isEmpty())
            ? update(record, claim)
            : RecordRows.completeWithPostponedWrites(database, record, claim, postponedWrites);
    if (held) {
      tombstones.set(claim);
    }
    return held;
  }

  /** A leased operation may run long, so its retention counts from its completion. */
  private boolean update(IdempotencyRecord record, KeyClaim claim) {
    database.connect();
    String jpql =
        """
        UPDATE IdempotencyRecord r
        SET r.state = :state, r.status = :status, r.headers = :headers, r.body = :body,
          r.owner = NULL, r.leaseUntil = NULL, r.completedAt =\s"""
            + inJpql(database.now())
            + (claim.isLeased()
                ? ", r.expiresAt = " + inJpql(database.nowPlus(claim.retention()))
                : "");
    Query update =
        query(jpql + WHERE_OWNER, record.id())
            .setParameter("owner", claim.owner())
            .setParameter("state", record.state())
            .setParameter("status", record.status())
            .setParameter("headers", record.headers())
            .setParameter("body", record.body());
    return update.executeUpdate() == 1;
  }

  /**
   * Embeds the database's wall clock: {@code CURRENT_TIMESTAMP} stands still in a PostgreSQL
   * transaction, which is wrong after a long operation. A read comes at the transaction's start,
   * and can use it.
   */
  private static String inJpql(String time) {
    return "SQL('" + time.replace("'", "''") + "')";
  }

  @Override
  public Optional<ClaimResult.Completed> find(RecordId key) {
    database.connect();
    return read(key).flatMap(IdempotencyRecord::response);
  }

  /** Saves a replay the round trip of its rollback. */
  @Override
  public Optional<Function<RecordId, Optional<ClaimResult.Completed>>> finderWithoutTransaction() {
    return dataSource.map(
        source -> key -> RecordRows.read(source, key).flatMap(IdempotencyRecord::response));
  }

  /**
   * Returns a detached record, so that the next read sees what other transactions have committed.
   */
  private Optional<IdempotencyRecord> read(RecordId key) {
    if (!isMapped) {
      return RecordRows.read(database, key);
    }
    List<?> rows =
        query("SELECT r, CURRENT_TIMESTAMP FROM IdempotencyRecord r" + WHERE_KEY, key)
            .getResultList();
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    Object[] row = (Object[]) rows.get(0);
    IdempotencyRecord record = (IdempotencyRecord) row[0];
    entityManager.detach(record);
    record.setReadAt(StoredInstant.ofResult(row[1]));
    return Optional.of(record);
  }

  @Override
  public boolean release(KeyClaim claim) {
    if (!isMapped) {
      return RecordRows.delete(database, claim);
    }
    database.connect();
    Query delete = query("DELETE FROM IdempotencyRecord r" + WHERE_OWNER, claim.id());
    return delete.setParameter("owner", claim.owner()).executeUpdate() == 1;
  }

  private Query query(String jpql, RecordId key) {
    return entityManager
        .createQuery(jpql)
        .setFlushMode(FlushModeType.COMMIT)
        .setParameter("tenant", key.tenant())
        .setParameter("key", key.key());
  }

  /**
   * Renews in the order of the keys, so that two renewals cannot deadlock. A locked record is
   * skipped: it is about to be completed, released or taken over, and belongs to its owner until
   * that commits.
   */
  @Override
  public List<KeyClaim> renew(Collection<KeyClaim> claims) {
    List<KeyClaim> ordered =
        claims.stream()
            .sorted(
                Comparator.comparing((KeyClaim claim) -> claim.id().tenant())
                    .thenComparing(claim -> claim.id().key()))
            .toList();
    int[] renewed =
        database.updateUnlocked(
            "idempotency_record",
            "tenant, idempotency_key",
            "lease_until = " + database.nowPlusSeconds(),
            "tenant = ? AND idempotency_key = ? AND owner = ?",
            ordered.stream()
                .map(
                    claim ->
                        new Object[] {
                          (int) claim.lease().toSeconds(),
                          claim.id().tenant(),
                          claim.id().key(),
                          claim.owner()
                        })
                .toList());
    List<KeyClaim> lost = new ArrayList<>();
    for (int i = 0; i < renewed.length; i++) {
      KeyClaim claim = ordered.get(i);
      if (renewed[i] != 1 && read(claim.id()).filter(record -> record.isHeldBy(claim)).isEmpty()) {
        lost.add(claim);
      }
    }
    return lost;
  }
}
