package org.justonce.idempotency;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Optional;

/**
 * The one row in which operators set the {@link FailFastSwitch} for all nodes: whether idempotent
 * operations are accepted, or rejected at once with 503.
 */
@Entity
@Table(name = "fail_fast_switch")
public class FailFastSetting {

  public static final int ID = 1;

  @Id private int id;

  @Enumerated(EnumType.STRING)
  private FailFastMode mode;

  private String reason;

  @Column(name = "changed_by")
  private String changedBy;

  @Column(name = "changed_at")
  private Instant changedAt;

  /** A node whose switch has tripped writes this column, to test whether writes work again. */
  @Column(name = "proved_at")
  private Instant provedAt;

  /** For JPA. */
  protected FailFastSetting() {}

  /** As it was read; all but the mode are null before the first change. */
  public FailFastSetting(FailFastMode mode, String reason, String changedBy, Instant changedAt) {
    this.id = ID;
    this.mode = mode;
    this.reason = reason;
    this.changedBy = changedBy;
    this.changedAt = changedAt;
  }

  public FailFastMode mode() {
    return mode;
  }

  /** In the operator's words; empty before the first change. */
  public Optional<String> reason() {
    return Optional.ofNullable(reason);
  }

  /** The operator's name; empty before the first change. */
  public Optional<String> changedBy() {
    return Optional.ofNullable(changedBy);
  }

  /** By the database's clock; empty before the first change. */
  public Optional<Instant> changedAt() {
    return Optional.ofNullable(changedAt);
  }
}
