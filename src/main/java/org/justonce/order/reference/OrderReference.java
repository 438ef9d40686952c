package org.justonce.order.reference;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.Objects;

/**
 * Links a shop's order number to an order, and never changes. A number may have several orders, of
 * which all but the newest are cancelled or expired.
 */
@Entity
@Table(name = "order_reference")
@IdClass(OrderReference.Key.class)
public class OrderReference {

  @Id private String tenant;

  @Id private String reference;

  @Id private int attempt;

  @Column(name = "order_id")
  private String orderId;

  /** For JPA. */
  protected OrderReference() {}

  /** The position among the orders with this number, starting at 1. */
  int attempt() {
    return attempt;
  }

  public String orderId() {
    return orderId;
  }

  public static class Key implements Serializable {

    private static final long serialVersionUID = 1L;

    private String tenant;
    private String reference;
    private int attempt;

    /** For JPA. */
    public Key() {}

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && Objects.equals(tenant, key.tenant)
          && Objects.equals(reference, key.reference)
          && attempt == key.attempt;
    }

    @Override
    public int hashCode() {
      return Objects.hash(tenant, reference, attempt);
    }
  }
}
