package org.justonce.idempotency;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.justonce.idempotency.IdempotencyStore.ClaimResult;
import org.justonce.platform.Claim;
import org.justonce.platform.Database;
import org.justonce.platform.LayersUnit;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.PostponedChanges;
import org.justonce.platform.SqlChange;

/**
 * The records in the application's own database. Native SQL is for what JPA cannot say: the insert
 * that loses without failing, short lock waits, and times counted from the database's clock.
 */
@NodeSingleton
class JpaIdempotencyStore implements IdempotencyStore {

  /** A record can expire, or be purged, between a lost claim and the look at it. */
  private static final int MAX_ROUNDS = 5;

  /** Up to the end of the lease; joined, since formatting costs as much as the driver's work. */
  private static final String INSERT =
      """
      INSERT INTO idempotency_record
        (tenant, idempotency_key, fingerprint, state, owner, lease_until, created_at, expires_at)
      VALUES (?, ?, ?, 'PROCESSING', ?,\s""";

  /** The same with the request. */
  private static final String NAMING_INSERT =
      INSERT.replace("(tenant,", "(first_request, tenant,").replace("VALUES (", "VALUES (?, ");

  /** No fingerprint. */
  private static final String NONE = "";

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private Database database;
  @Inject private Tombstones tombstones;

  /** Says that what an operation postpones will be taken. */
  private Runnable expectPostponed = () -> {};

  private Supplier<List<SqlChange>> postponed = List::of;

  private volatile RecordAccess records;

  /** Of the persistence unit, if the application offers it. */
  private Optional<DataSource> dataSource = Optional.empty();

  /** For the container. */
  JpaIdempotencyStore() {}

  @Inject
  void takeFrom(PostponedChanges changes) {
    expectPostponed = changes::expect;
    postponed = changes::take;
  }

  @Inject
  void readFrom(@LayersUnit Instance<DataSource> offered) {
    dataSource = offered.stream().findFirst();
  }

  /** On the given entity manager. */
  JpaIdempotencyStore(EntityManager entityManager) {
    this(entityManager, Optional.empty());
  }

  /** The same with tombstones of this lifetime. */
  JpaIdempotencyStore(EntityManager entityManager, Optional<Duration> tombstones) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
    this.tombstones = new Tombstones(database, tombstones);
  }

  @Override
  public ClaimResult claim(KeyClaim claim, Duration wait) {
    for (int round = 0; round < MAX_ROUNDS; round++) {
      Claim outcome = insert(claim, wait);
      if (outcome == Claim.LOST) {
        Optional<StandingRecord> found = records().read(claim.id());
        if (found.isEmpty()) {
          continue;
        }
        Optional<ClaimResult> standing = found.get().against(claim.fingerprint());
        if (standing.isPresent()) {
          return standing.get();
        }
        if (!claim.takesOver() && !found.get().isExpired()) {
          return new ClaimResult.Abandoned();
        }
        outcome = takeOver(claim, found.get().fingerprint(), wait);
      }
      if (outcome == Claim.WON) {
        expectPostponed.run();
        return tombstones.has(claim.id()) ? new ClaimResult.Expired() : new ClaimResult.Claimed();
      }
      if (outcome == Claim.HELD) {
        return new ClaimResult.Running(false);
      }
    }
    return new ClaimResult.Running(false);
  }

  private Claim insert(KeyClaim claim, Duration wait) {
    String insert =
        (claim.request() == null ? INSERT : NAMING_INSERT)
            + leaseUntil(claim)
            + ", "
            + database.now()
            + ", "
            + database.nowPlus(claim.retention())
            + ")";
    Object[] values =
        behindRequest(
            claim,
            claim.id().tenant(),
            claim.id().key(),
            claim.fingerprint().value(),
            claim.owner());
    return database.claimByInsert(insert, wait, values);
  }

  private static Object[] behindRequest(KeyClaim claim, Object... values) {
    if (claim.request() == null) {
      return values;
    }
    Object[] all = new Object[values.length + 1];
    all[0] = claim.request();
    System.arraycopy(values, 0, all, 1, values.length);
    return all;
  }

  private String leaseUntil(KeyClaim claim) {
    return claim.isLeased() ? database.nowPlus(claim.lease()) : "NULL";
  }

  @Override
  public Optional<ClaimResult.Completed> find(RecordId key) {
    database.connect();
    return records().read(key).filter(StandingRecord::isAnswered).map(StandingRecord::completed);
  }

  /** Saves a replay the round trip of its rollback. */
  @Override
  public Optional<Function<RecordId, Optional<ClaimResult.Completed>>> finderWithoutTransaction() {
    return dataSource.map(
        source ->
            key ->
                RecordRows.read(source, key)
                    .filter(StandingRecord::isAnswered)
                    .map(StandingRecord::completed));
  }

  /** States again, for the row as it is now, what {@link StandingRecord#against} has found. */
  private Claim takeOver(KeyClaim claim, Fingerprint found, Duration wait) {
    return database.claimByUpdate(
        """
        UPDATE idempotency_record
        SET %4$sfingerprint = ?, state = 'PROCESSING', owner = ?, lease_until = %1$s, status = NULL,
          headers = NULL, body = NULL, created_at = %2$s, completed_at = NULL, expires_at = %3$s
        WHERE tenant = ? AND idempotency_key = ?
          AND (lease_until <= %2$s AND fingerprint = ?
            OR expires_at <= %2$s AND (lease_until IS NULL OR lease_until <= %2$s))"""
            .formatted(
                leaseUntil(claim),
                database.now(),
                database.nowPlus(claim.retention()),
                claim.request() == null ? "" : "first_request = ?, "),
        wait,
        behindRequest(
            claim,
            claim.fingerprint().value(),
            claim.owner(),
            claim.id().tenant(),
            claim.id().key(),
            claim.takesOver()
                ? claim.fingerprint().inVersionOf(found.value()).orElse(NONE)
                : NONE));
  }

  /**
   * What the operation has left to JPA is written first, so that it fails before the commit. What
   * it has postponed goes in the round trip of the answer.
   */
  @Override
  public boolean complete(KeyClaim claim, StoredAnswer answer) {
    entityManager.flush();
    boolean held = completeWith(postponed.get(), claim, answer);
    if (held) {
      tombstones.set(claim);
    }
    return held;
  }

  private boolean completeWith(List<SqlChange> ofOperation, KeyClaim claim, StoredAnswer answer) {
    List<SqlChange> changes = new ArrayList<>(ofOperation);
    changes.add(new RecordRows(database).completing(claim, answer));
    try {
      return database.executeTogether(changes) == 1;
    } catch (PersistenceException e) {
      throw ofOperation.isEmpty() ? e : new OperationNotWrittenException(e);
    }
  }

  @Override
  public boolean release(KeyClaim claim) {
    database.connect();
    return records().delete(claim);
  }

  /**
   * In the order of the keys, so that no two renewals can wait for one another. A record that
   * somebody has locked is about to be answered, released or taken over: until that is committed it
   * is its owner's.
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
      if (renewed[i] != 1 && !records().isHeldBy(ordered.get(i))) {
        lost.add(ordered.get(i));
      }
    }
    return lost;
  }

  private RecordAccess records() {
    if (records == null) {
      records = RecordAccess.of(entityManager, database);
    }
    return records;
  }
}
