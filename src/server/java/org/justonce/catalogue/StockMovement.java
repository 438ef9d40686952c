package org.justonce.catalogue;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.time.Instant;
import java.util.Objects;
import org.justonce.sql.Identifiers;
import org.justonce.text.NullableText;

/** An immutable record of a stock change that no order caused, such as a delivery or a count. */
@Entity
@Table(name = "stock_movement")
@IdClass(StockMovement.Key.class)
public class StockMovement {

  @Id private String sku;

  @Id private String reference; // The sender's id of the movement, such as a delivery number.

  private String id;

  private int quantity; // The units added; negative if units were removed.

  private int available; // The units in stock after this movement.

  private String reason;

  private String actor;

  @Column(name = "occurred_at")
  private Instant occurredAt;

  /** For JPA. */
  protected StockMovement() {}

  StockMovement(MoveStock command, int available, String actor, Instant occurredAt) {
    this.sku = command.sku();
    this.reference = command.reference();
    this.id = Identifiers.next();
    this.quantity = command.quantity();
    this.available = available;
    this.reason = command.reason();
    this.actor = actor;
    this.occurredAt = occurredAt;
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("sku", sku)
        .add("reference", reference)
        .add("quantity", quantity)
        .add("available", available)
        .add("reason", NullableText.of(reason))
        .add("actor", actor)
        .add("at", occurredAt.toString())
        .build();
  }

  /** Orders the movements of a product: a later movement has a greater id. */
  public String id() {
    return id;
  }

  public int quantity() {
    return quantity;
  }

  public int available() {
    return available;
  }

  public String reference() {
    return reference;
  }

  public String reason() {
    return reason;
  }

  public String actor() {
    return actor;
  }

  public Instant occurredAt() {
    return occurredAt;
  }

  public static class Key implements Serializable {

    private static final long serialVersionUID = 1L;

    private String sku;
    private String reference;

    /** For JPA. */
    public Key() {}

    Key(String sku, String reference) {
      this.sku = sku;
      this.reference = reference;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && Objects.equals(sku, key.sku)
          && Objects.equals(reference, key.reference);
    }

    @Override
    public int hashCode() {
      return Objects.hash(sku, reference);
    }
  }
}
