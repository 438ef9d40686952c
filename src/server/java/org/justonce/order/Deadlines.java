package org.justonce.order;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.platform.FieldError;
import org.justonce.sql.StoredInstant;

/** The due date and expiry of an unpaid order. They are changed only under the order's lock. */
@Embeddable
public class Deadlines {

  /** The expiry of an invoice that never expires. Clients expect a time in every order. */
  public static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

  @Column(name = "expires_at")
  private Instant expiresAt;

  /** Null unless the order is an invoice. */
  @Column(name = "due_at")
  private Instant dueAt;

  /** When to publish the event {@code order.overdue}; null if none is outstanding. */
  @Column(name = "overdue_at")
  private Instant overdueAt;

  /** Why the expiry must wait for a payment provider; null if it need not. */
  @Column(name = "provider_wait")
  @Enumerated(EnumType.STRING)
  private ProviderWait providerWait;

  /** The postponed expiry; null until postponed, {@link #NEVER} during a card authorization. */
  @Column(name = "held_until")
  private Instant heldUntil;

  /** For JPA. */
  protected Deadlines() {}

  /** The deadlines of a new order; the due date is null unless the order is an invoice. */
  public Deadlines(Instant expiresAt, Instant dueAt) {
    this.expiresAt = expiresAt;
    this.dueAt = dueAt;
    this.overdueAt = dueAt;
  }

  /** Reads the deadlines from an order's row. The result must not be persisted. */
  public Deadlines(ResultSet row) throws SQLException {
    expiresAt = row.getTimestamp("expires_at").toInstant();
    dueAt = StoredInstant.of(row.getTimestamp("due_at"));
    providerWait =
        Optional.ofNullable(row.getString("provider_wait")).map(ProviderWait::valueOf).orElse(null);
  }

  /** Validates an order's dates against each other and the latest allowed expiry. */
  public static List<FieldError> validate(Instant dueAt, Instant expiresAt, Instant latestExpiry) {
    if (expiresAt != null
        && (!expiresAt.isAfter(StoredInstant.now()) || expiresAt.isAfter(latestExpiry))) {
      return List.of(
          new FieldError(
              "expiresAt", "range", "must be in the future, and not after " + latestExpiry));
    }
    Instant end = expiresAt == null ? latestExpiry : expiresAt;
    return dueAt != null && dueAt.isAfter(end)
        ? List.of(new FieldError("dueAt", "range", "must not be after the order expires, " + end))
        : List.of();
  }

  /** Sets the dates that are not null, and returns whether either one changed. */
  public boolean reschedule(Instant newDueAt, Instant newExpiresAt) {
    boolean movesDue = newDueAt != null && !newDueAt.equals(dueAt);
    boolean movesExpiry = newExpiresAt != null && !newExpiresAt.equals(expiresAt);
    if (movesDue) {
      dueAt = newDueAt;
      overdueAt = newDueAt;
    }
    if (movesExpiry) {
      expiresAt = newExpiresAt;
      resetPostponement();
    }
    return movesDue || movesExpiry;
  }

  public void setProviderWait(ProviderWait wait) {
    if (wait != providerWait) {
      providerWait = wait;
      resetPostponement();
    }
  }

  private void resetPostponement() {
    heldUntil = isSuspended() ? NEVER : null;
  }

  /** Postpones the expiry once while waiting for a provider; returns whether this call did so. */
  public boolean tryPostponeExpiry(Instant now, Instant latestExpiry) {
    if (providerWait == null || heldUntil != null) {
      return false;
    }
    heldUntil = providerWait.postponedExpiry(now, latestExpiry);
    return true;
  }

  public void setExpirySuspended(boolean suspended) {
    if (suspended != isSuspended()) {
      heldUntil = suspended ? NEVER : null;
    }
  }

  private boolean isSuspended() {
    return NEVER.equals(heldUntil);
  }

  /** Clears the scheduled {@code order.overdue} event, once it is published or not needed. */
  public void cancelOverdueNotice() {
    overdueAt = null;
  }

  public boolean isPaymentProcessing() {
    return providerWait == ProviderWait.PROCESSING;
  }

  public Instant expiresAt() {
    return expiresAt;
  }

  /** Empty unless the order is an invoice. */
  public Optional<Instant> dueAt() {
    return Optional.ofNullable(dueAt);
  }
}
