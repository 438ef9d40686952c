package org.justonce.order;


import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;
import org.justonce.order.value.Door;
import org.justonce.order.value.MoneyNote;
import org.justonce.platform.Identifiers;

/** Something that happened to the money of an order beside its payments. Written once. */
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

  @Enumerated(EnumType.STRING)
  private Door door;

  private String provider;

  @Column(name = "provider_ref")
  private String providerRef;

  @Column(name = "amount_minor")
  private Long amountMinor;

  private String currency;

  private String reason;

  @Column(name = "delivery_id")
  private String deliveryId;

  private String actor;

  private String note;

  /** For JPA. */
  protected OrderNote() {}

  OrderNote(String orderId, MoneyNote said, Instant now) {
    this.orderId = orderId;
    this.id = Identifiers.next();
    this.occurredAt = now;
    this.type = said.type();
    this.door = said.arrival().door();
    this.provider = said.provider();
    this.providerRef = said.providerRef();
    this.amountMinor = said.amountMinor();
    this.currency = said.currency();
    this.reason = said.reason();
    this.deliveryId = said.arrival().deliveryId();
    this.actor = said.arrival().actor();
    this.note = said.arrival().note();
  }

  /** As a part of the order's history. */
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
