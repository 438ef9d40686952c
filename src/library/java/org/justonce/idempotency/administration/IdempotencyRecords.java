package org.justonce.idempotency.administration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.core.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.justonce.dialect.Claim;
import org.justonce.idempotency.IdempotencyRecord;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.RecordRows;
import org.justonce.idempotency.claim.RunningKey;
import org.justonce.idempotency.claim.RunningKeys;
import org.justonce.idempotency.claim.Tombstones;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.platform.Database;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.ListQuery;
import org.justonce.sql.StoredInstant;
import org.justonce.text.Sha256;

/**
 * The records as operators see and change them. A key that is held in a transaction has no record
 * yet that anybody sees; {@link #running} tells those of this node.
 */
@ApplicationScoped
public class IdempotencyRecords {

  /** A claim that takes the record over at the same time is not waited for. */
  private static final Duration WAIT = Duration.ofMillis(500);

  private static final String COLUMNS =
      """
      SELECT r.tenant, r.idempotency_key, r.fingerprint, r.state, r.owner, r.lease_until, r.status,
        LENGTH(r.body), r.created_at, r.completed_at, r.expires_at, CURRENT_TIMESTAMP
      FROM idempotency_record r""";

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private Database database;
  @Inject private RunningKeys running;
  @Inject private Tombstones tombstones;

  /** For the container. */
  IdempotencyRecords() {}

  /** On the given entity manager. */
  IdempotencyRecords(EntityManager entityManager) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
    this.tombstones = new Tombstones(database, Optional.empty());
  }

  /** What has become of a release. */
  public enum Release {
    /** The run holds the key no more: what it does comes to nothing in this database. */
    RELEASED,
    /** No run holds the key; nothing was changed. */
    NOT_HELD,
    /** Another run than the named one holds the key; nothing was changed. */
    HELD_BY_ANOTHER,
    /** There is no record. */
    UNKNOWN
  }

  /** What has become of an expiry. */
  public enum Expiry {
    /** The key is new. */
    EXPIRED,
    /** It was so before; nothing was changed. */
    ALREADY_EXPIRED,
    /** A run holds the key; nothing was changed. */
    RUNNING,
    /** There is no record. */
    UNKNOWN
  }

  /**
   * A page of records, those that count longest first: with one retention for all, the newest.
   * Reads without waiting for anybody.
   *
   * <p>Transaction: required.
   *
   * @param after the last record of the page before; null for the first page
   * @param limit at least 1
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public List<StoredRecord> list(RecordFilter filter, RecordCursor after, int limit) {
    if (filter.tenants() != null && filter.tenants().isEmpty()) {
      return List.of();
    }
    return read(
        all()
            .and("r.tenant IN (?)", filter.tenants())
            .and("r.idempotency_key = ?", filter.key())
            .and(filter.state() == null ? null : filter.state().condition())
            .and("r.created_at > ?", filter.createdAfter())
            .and("r.created_at < ?", filter.createdBefore())
            .orderBy("r.expires_at DESC", "r.tenant", "r.idempotency_key")
            .after(after, last -> List.of(last.expiresAt(), last.id().tenant(), last.id().key())),
        limit);
  }

  private static ListQuery all() {
    return new ListQuery(COLUMNS).and("NOT (r.state = 'PROCESSING' AND r.lease_until IS NULL)");
  }

  private List<StoredRecord> read(ListQuery query, int limit) {
    return query.columns(entityManager, database, limit, database.withoutWaiting()).stream()
        .map(IdempotencyRecords::of)
        .collect(Collectors.toList());
  }

  private static StoredRecord of(Object[] row) {
    Instant leaseUntil = instant(row[5]);
    Instant expiresAt = instant(row[10]);
    boolean answered = IdempotencyRecord.State.COMPLETED.name().equals(row[3]);
    return new StoredRecord(
        new RecordId((String) row[0], (String) row[1]),
        (String) row[2],
        StoredRecord.State.of(answered, leaseUntil, expiresAt, instant(row[11])),
        (String) row[4],
        leaseUntil,
        row[6] == null ? null : ((Number) row[6]).intValue(),
        row[7] == null ? null : ((Number) row[7]).longValue(),
        instant(row[8]),
        instant(row[9]),
        expiresAt);
  }

  private static Instant instant(Object column) {
    return StoredInstant.ofResult(column);
  }

  /**
   * The record with this name, if there is one. Transaction: required.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Optional<StoredRecord> find(RecordId id) {
    return read(
            all().andAll("r.tenant = ? AND r.idempotency_key = ?", List.of(id.tenant(), id.key())),
            1)
        .stream()
        .findFirst();
  }

  /**
   * The SHA-256 of the answer's body, in hexadecimal digits; empty without a body. Transaction:
   * required.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Optional<String> bodyHash(RecordId id) {
    return RecordRows.body(database, id)
        .map(body -> HexFormat.of().formatHex(Sha256.digest().digest(body)));
  }

  /**
   * The {@code Location} of the answer: what its operation has made. Empty without one.
   * Transaction: required.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Optional<String> location(RecordId id) {
    return RecordRows.headers(database, id).stream()
        .flatMap(headers -> StoredResponse.headersFromText(headers).stream())
        .filter(header -> header.name().equalsIgnoreCase(HttpHeaders.LOCATION))
        .map(StoredResponse.Header::value)
        .findFirst();
  }

  /**
   * Method and path of the request that has claimed the key; empty if they were not kept. Only for
   * tables with the column {@code first_request}. Transaction: required.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Optional<String> request(RecordId id) {
    return RecordRows.methodAndPath(database, id);
  }

  /**
   * Takes a leased key from the run that holds it, as if its lease were over: that run can neither
   * complete nor renew nor release, and its transaction rolls back; what it has done elsewhere
   * stays done. The next retry of the same request runs the operation anew, and any other request
   * is still refused. The node of the run hears of it with its next renewal, within two seconds.
   *
   * <p>Transaction: mandatory. Of an operator and a run that completes, the first to commit wins.
   *
   * @param owner the run as it was seen in {@link StoredRecord#owner}: a run that has taken the key
   *     over since is left alone
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public Release release(RecordId id, String owner) {
    int released =
        database.execute(
            """
            UPDATE idempotency_record SET owner = NULL, lease_until = %s
            WHERE tenant = ? AND idempotency_key = ? AND owner = ? AND state = 'PROCESSING'
              AND lease_until IS NOT NULL"""
                .formatted(database.now()),
            id.tenant(),
            id.key(),
            owner);
    if (released == 1) {
      return Release.RELEASED;
    }
    return find(id)
        .map(record -> record.holder().isPresent() ? Release.HELD_BY_ANOTHER : Release.NOT_HELD)
        .orElse(Release.UNKNOWN);
  }

  /**
   * Ends a record and its tombstone before their time: the key is new for any request, which will
   * have its effect again. Other nodes repeat an answer that they remember for up to two seconds
   * more.
   *
   * <p>Transaction: required. A record whose key a run holds is left alone.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the store fails
   */
  @Transactional
  public Expiry expire(RecordId id) {
    Claim expired =
        database.claimByUpdate(
            """
            UPDATE idempotency_record SET expires_at = %1$s
            WHERE tenant = ? AND idempotency_key = ? AND expires_at > %1$s
              AND (lease_until IS NULL OR lease_until <= %1$s)"""
                .formatted(database.now()),
            WAIT,
            id.tenant(),
            id.key());
    if (expired == Claim.WON) {
      tombstones.remove(id);
      return Expiry.EXPIRED;
    }
    if (expired == Claim.HELD) {
      return Expiry.RUNNING;
    }
    return find(id)
        .map(
            record ->
                record.state() == StoredRecord.State.RUNNING
                    ? Expiry.RUNNING
                    : Expiry.ALREADY_EXPIRED)
        .orElse(Expiry.UNKNOWN);
  }

  /** The keys whose operations run on this node, the longest first. Asks no database. */
  public List<RunningKey> running() {
    return running.list();
  }
}
