package org.justonce.order;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Objects;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.SqlChange;
import org.justonce.sql.Identifiers;

/** Something that happened to an order after it was placed. Written once. */
@Entity
@Table(name = "order_history")
@IdClass(HistoryEntry.Key.class)
public class HistoryEntry {

  /** What has happened. */
  public enum Type {
    /** Somebody tried to pay it; the outcome says how that ended. */
    PAYMENT_ATTEMPT,
    /**
     * An operator decided about an unapplied payment that was meant for it, or applied one to it.
     */
    RESOLUTION,
    /** Its client or an operator gave it up. */
    CANCELLED,
    /** Its time was over. */
    EXPIRED
  }

  @Id
  @Column(name = "order_id")
  private String orderId;

  @Id private String id;

  @Column(name = "occurred_at")
  private Instant occurredAt;

  @Enumerated(EnumType.STRING)
  private Type type;

  @Enumerated(EnumType.STRING)
  private Door door;

  @Enumerated(EnumType.STRING)
  private AttemptOutcome outcome;

  private String reason;

  private String provider;

  @Column(name = "provider_ref")
  private String providerRef;

  @Column(name = "amount_minor")
  private Long amountMinor;

  private String currency;

  @Column(name = "delivery_id")
  private String deliveryId;

  private String actor;

  private String note;

  /** For JPA. */
  protected HistoryEntry() {}

  HistoryEntry(String orderId, Type type, Arrival arrival, Instant occurredAt) {
    this.orderId = orderId;
    this.id = Identifiers.next();
    this.occurredAt = occurredAt;
    this.type = type;
    this.door = arrival.door();
    this.deliveryId = type == Type.PAYMENT_ATTEMPT ? arrival.deliveryId() : null;
    this.actor = arrival.actor();
    this.note = arrival.note();
  }

  HistoryEntry withOutcome(AttemptOutcome itsOutcome, String itsReason) {
    outcome = itsOutcome;
    reason = itsReason;
    return this;
  }

  HistoryEntry withFact(PaymentFact fact) {
    provider = fact.provider();
    providerRef = fact.providerRef();
    amountMinor = fact.amountMinor();
    currency = fact.currency();
    return this;
  }

  HistoryEntry withProvider(String itsProvider) {
    provider = itsProvider;
    return this;
  }

  /** The statement that inserts one with a door and an outcome, as JPA would. */
  SqlChange insert() {
    return SqlChange.of(
        """
        INSERT INTO order_history
          (order_id, id, occurred_at, type, door, outcome, reason, provider, provider_ref,
           amount_minor, currency, delivery_id, actor, note)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
        orderId,
        id,
        Timestamp.from(occurredAt),
        type.name(),
        door.name(),
        outcome.name(),
        reason,
        provider,
        providerRef,
        amountMinor,
        currency,
        deliveryId,
        actor,
        note);
  }

  /** Tenants do not see which operator decided, or why. */
  public HistoryView view(Order order, boolean forOperators) {
    return new HistoryView(
        id,
        typeName(order),
        occurredAt,
        door,
        outcome,
        reason,
        provider,
        providerRef,
        amountMinor,
        currency,
        deliveryId,
        forOperators ? actor : null,
        forOperators ? note : null);
  }

  /** The attempt that settled the order is how it was paid, unless it was paid in parts. */
  private String typeName(Order order) {
    if (type == Type.PAYMENT_ATTEMPT && outcome == AttemptOutcome.APPLIED) {
      boolean isPart = order.balance().allowsPartialPayments() && amountMinor < order.totalMinor();
      return isPart ? "part-paid" : "paid";
    }
    return switch (type) {
      case PAYMENT_ATTEMPT -> "payment-attempt";
      case RESOLUTION -> "payment-resolution";
      case CANCELLED -> "cancelled";
      case EXPIRED -> "expired";
    };
  }

  /** The primary key, as JPA wants it. */
  public static class Key implements Serializable {

    private static final long serialVersionUID = 1L;

    private String orderId;
    private String id;

    /** For JPA. */
    public Key() {}

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && Objects.equals(orderId, key.orderId)
          && Objects.equals(id, key.id);
    }

    @Override
    public int hashCode() {
      return Objects.hash(orderId, id);
    }
  }
}
