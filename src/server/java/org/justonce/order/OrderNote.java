package org.justonce.order;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;
import org.justonce.payment.Door;
import org.justonce.sql.Identifiers;

/** An immutable history entry of an order, such as a refund, dispute, capture or extension. */
@Entity
@Table(name = "order_note")
@IdClass(HistoryEntry.Key.class)
public class OrderNote {

  @Id
  @Column(name = "order_id")
  private String orderId;

  @Id private String id;

  @Column(name = "occurred_at")
  private Instant occurredAt;

  private String type;

  /** The channel through which the change arrived. */
  @Enumerated(EnumType.STRING)
  private Door door;

  private String provider;

  @Column(name = "provider_ref")
  private String providerRef;

  @Column(name = "amount_minor")
  private Long amountMinor;

  private String currency;

  private String reason;

  /** The id of the webhook or message that reported the change; null for none. */
  @Column(name = "delivery_id")
  private String deliveryId;

  private String actor; // The operator who made the change; null for none.

  /** The operator's comment. Like the actor's name, it is hidden from tenants. */
  private String note;

  /** For JPA. */
  protected OrderNote() {}

  OrderNote(String orderId, HistoryNote content, Instant now) {
    this.orderId = orderId;
    this.id = Identifiers.next();
    this.occurredAt = now;
    this.type = content.type();
    this.door = content.arrival().door();
    this.provider = content.provider();
    this.providerRef = content.providerRef();
    this.amountMinor = content.amountMinor();
    this.currency = content.currency();
    this.reason = content.reason();
    this.deliveryId = content.arrival().deliveryId();
    this.actor = content.arrival().actor();
    this.note = content.arrival().note();
  }

  public HistoryView view(boolean forOperators) {
    return new HistoryView(
        id,
        type,
        occurredAt,
        door,
        null,
        reason,
        provider,
        providerRef,
        amountMinor,
        currency,
        deliveryId,
        forOperators ? actor : null,
        forOperators ? note : null);
  }
}
