package org.justonce.order.value;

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
import org.justonce.platform.StoredInstant;

/** When an unpaid order is due, and when it expires. Who changes them has locked the order. */
@Embeddable
public class Deadlines {

  /** The expiry of an invoice without one. It is a time, since clients read one in each order. */
  public static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

  @Column(name = "expires_at")
  private Instant expiresAt;

  /** Null unless the order is an invoice. */
  @Column(name = "due_at")
  private Instant dueAt;

  /** Null unless {@code order.overdue} is still to be sent. */
  @Column(name = "overdue_at")
  private Instant overdueAt;

  /** Null when no provider has to be heard. */
  @Column(name = "provider_wait")
  @Enumerated(EnumType.STRING)
  private ProviderWait providerWait;

  /** Null until the expiry is put off for that wait; {@link #NEVER} while money is held. */
  @Column(name = "held_until")
  private Instant heldUntil;

  /** For JPA. */
  protected Deadlines() {}

  /** Of a new order; the due date is null unless it is an invoice. */
  public Deadlines(Instant expiresAt, Instant dueAt) {
    this.expiresAt = expiresAt;
    this.dueAt = dueAt;
    this.overdueAt = dueAt;
  }

  /** As the row of its order has them, for reading only. */
  public Deadlines(ResultSet row) throws SQLException {
    expiresAt = row.getTimestamp("expires_at").toInstant();
    dueAt = StoredInstant.of(row.getTimestamp("due_at"));
    providerWait =
        Optional.ofNullable(row.getString("provider_wait")).map(ProviderWait::valueOf).orElse(null);
  }

  /** What is wrong with the dates that an order would have, if anything. */
  public static List<FieldError> errors(Instant dueAt, Instant expiresAt, Instant latest) {
    if (expiresAt != null
        && (!expiresAt.isAfter(StoredInstant.now()) || expiresAt.isAfter(latest))) {
      return List.of(
          new FieldError("expiresAt", "range", "must be in the future, and not after " + latest));
    }
    Instant end = expiresAt == null ? latest : expiresAt;
    return dueAt != null && dueAt.isAfter(end)
        ? List.of(new FieldError("dueAt", "range", "must not be after the order expires, " + end))
        : List.of();
  }

  /** Takes new dates; returns whether one differs. */
  public boolean move(Instant newDueAt, Instant newExpiresAt) {
    boolean movesDue = newDueAt != null && !newDueAt.equals(dueAt);
    boolean movesExpiry = newExpiresAt != null && !newExpiresAt.equals(expiresAt);
    if (movesDue) {
      dueAt = newDueAt;
      overdueAt = newDueAt;
    }
    if (movesExpiry) {
      expiresAt = newExpiresAt;
      forgetGrace();
    }
    return movesDue || movesExpiry;
  }

  /** Takes what the order waits for at providers; null for nothing. */
  public void awaitProvider(ProviderWait wait) {
    if (wait != providerWait) {
      providerWait = wait;
      forgetGrace();
    }
  }

  private void forgetGrace() {
    heldUntil = isSuspended() ? NEVER : null;
  }

  /** Puts the expiry off, once for each wait; returns whether this call did. */
  public boolean holdForProvider(Instant now, Instant latest) {
    if (providerWait == null || heldUntil != null) {
      return false;
    }
    heldUntil = providerWait.end(now, latest);
    return true;
  }

  /** Keeps the order from expiring, or lets it again. */
  public void suspend(boolean suspends) {
    if (suspends != isSuspended()) {
      heldUntil = suspends ? NEVER : null;
    }
  }

  private boolean isSuspended() {
    return NEVER.equals(heldUntil);
  }

  /** Notes that {@code order.overdue} was sent, or is not needed any more. */
  public void cancelOverdueNotice() {
    overdueAt = null;
  }

  public boolean awaitsProcessing() {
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
