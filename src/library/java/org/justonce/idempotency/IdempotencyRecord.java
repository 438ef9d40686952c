package org.justonce.idempotency;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;
import java.io.Serializable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.claim.RecordRows;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.sql.StoredInstant;

/**
 * The stored state of one idempotency key: which request it belongs to, and that request's
 * response.
 *
 * <p>A request {@linkplain #claimedBy claims} the key with a new record, and {@linkplain #complete
 * completes} the record with its response. A later request with the same key is {@linkplain
 * #compare compared} with it.
 *
 * <p>The store sets all timestamps by the database's clock, so a record has them only after it was
 * read.
 */
@Entity
@Table(name = "idempotency_record")
@IdClass(IdempotencyRecord.Key.class)
public class IdempotencyRecord {

  /** Whether the response is known. */
  public enum State {
    /** The request is running. Other transactions see this state only if the claim is leased. */
    PROCESSING,
    /** The response is stored. */
    COMPLETED
  }

  @Id private String tenant;

  @Id
  @Column(name = "idempotency_key")
  private String idempotencyKey;

  private String fingerprint;

  @Enumerated(EnumType.STRING)
  private State state;

  /** The token of the claim that holds the key; null once the record is completed. */
  private String owner;

  @Column(name = "lease_until")
  private Instant leaseUntil;

  private Integer status;

  private String headers;

  private byte[] body;

  @Column(name = "created_at")
  private Instant createdAt;

  @Column(name = "completed_at")
  private Instant completedAt;

  @Column(name = "expires_at")
  private Instant expiresAt;

  /** The database's time when the record was read, by which its lease and retention are judged. */
  @Transient private Instant readAt;

  /** For JPA. */
  protected IdempotencyRecord() {}

  /** Copies the columns that the rules need from a row of {@link RecordRows}. */
  public IdempotencyRecord(ResultSet row) throws SQLException {
    fingerprint = row.getString("fingerprint");
    state = State.valueOf(row.getString("state"));
    owner = row.getString("owner");
    leaseUntil = StoredInstant.of(row.getTimestamp("lease_until"));
    expiresAt = StoredInstant.of(row.getTimestamp("expires_at"));
    status = (Integer) row.getObject("status");
    headers = row.getString("headers");
    body = row.getBytes("body");
    readAt = StoredInstant.of(row.getTimestamp("read_at"));
  }

  /** Returns the record that gives the key to this claim, if the store can write it. */
  public static IdempotencyRecord claimedBy(KeyClaim claim) {
    IdempotencyRecord record = new IdempotencyRecord();
    record.tenant = claim.id().tenant();
    record.idempotencyKey = claim.id().key();
    record.fingerprint = claim.fingerprint().value();
    record.state = State.PROCESSING;
    record.owner = claim.owner();
    return record;
  }

  /** Ends the claim, and keeps the response for all retries. */
  public void complete(StoredResponse response) {
    state = State.COMPLETED;
    owner = null;
    status = response.status();
    headers = response.headersAsText();
    body = response.body();
  }

  /**
   * Decides what this record means for a later claim of its key.
   *
   * @return empty if the claim may take the key over: the record has expired, or the claim retries
   *     a request whose lease has ended
   */
  public Optional<ClaimResult> compare(KeyClaim claim) {
    boolean sameRequest = fingerprint().isSameAs(claim.fingerprint());
    boolean otherRequest = !sameRequest && fingerprint().isComparableTo(claim.fingerprint());
    if (leaseUntil != null && leaseUntil.isAfter(readAt)) {
      return Optional.of(new ClaimResult.Running(otherRequest));
    }
    if (isExpired() || state == State.COMPLETED) {
      return response().map(ClaimResult.class::cast);
    }
    if (leaseUntil != null && sameRequest) {
      return claim.takesOver() ? Optional.empty() : Optional.of(new ClaimResult.Abandoned());
    }
    return Optional.of(new ClaimResult.Running(otherRequest));
  }

  /**
   * Returns the response to replay; empty if the request has none yet, or the record has expired.
   */
  public Optional<ClaimResult.Completed> response() {
    if (state != State.COMPLETED || isExpired()) {
      return Optional.empty();
    }
    StoredResponse response =
        new StoredResponse(
            status, StoredResponse.headersFromText(headers), body == null ? new byte[0] : body);
    return Optional.of(
        new ClaimResult.Completed(fingerprint(), response, Duration.between(readAt, expiresAt)));
  }

  private boolean isExpired() {
    return !expiresAt.isAfter(readAt);
  }

  public boolean isHeldBy(KeyClaim claim) {
    return claim.owner().equals(owner);
  }

  public void setReadAt(Instant databaseTime) {
    readAt = databaseTime;
  }

  public RecordId id() {
    return new RecordId(tenant, idempotencyKey);
  }

  public Fingerprint fingerprint() {
    return new Fingerprint(fingerprint);
  }

  public State state() {
    return state;
  }

  public String owner() {
    return owner;
  }

  public Integer status() {
    return status;
  }

  public String headers() {
    return headers;
  }

  public byte[] body() {
    return body;
  }

  /** The primary key, as JPA wants it. */
  public static class Key implements Serializable {

    private static final long serialVersionUID = 1L;

    private String tenant;
    private String idempotencyKey;

    /** For JPA. */
    public Key() {}

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && Objects.equals(tenant, key.tenant)
          && Objects.equals(idempotencyKey, key.idempotencyKey);
    }

    @Override
    public int hashCode() {
      return Objects.hash(tenant, idempotencyKey);
    }
  }
}
