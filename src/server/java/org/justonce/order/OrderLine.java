package org.justonce.order;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.justonce.catalogue.Product;
import org.justonce.order.command.PlaceOrder;
import org.justonce.platform.SqlChange;

/** One line of an order, with the name and price from when it was placed. Never changes. */
@Entity
@Table(name = "order_line")
@IdClass(OrderLine.Key.class)
public class OrderLine {

  @Id
  @ManyToOne
  @JoinColumn(name = "order_id")
  private Order order;

  @Id
  @Column(name = "line_number")
  private int lineNumber;

  /** The SKU of the product whose stock the line has reserved; null if it reserves nothing. */
  private String sku;

  @Column(name = "untracked_sku")
  private String untrackedSku;

  /** The description of a line without a catalogue product; otherwise null. */
  private String name;

  /** The product's name, or its SKU if it has none. Null in lines from release 1.2.0 or earlier. */
  @Column(name = "product_name")
  private String productName;

  private int quantity;

  @Column(name = "unit_price_minor")
  private long unitPriceMinor;

  /** For JPA. */
  protected OrderLine() {}

  OrderLine(int lineNumber, String sku, int quantity, long unitPriceMinor) {
    this.lineNumber = lineNumber;
    this.sku = sku;
    this.quantity = quantity;
    this.unitPriceMinor = unitPriceMinor;
  }

  /** Creates a line from the request. The product is null if the request has no SKU. */
  OrderLine(int lineNumber, PlaceOrder.Line request, Product product) {
    this(
        lineNumber,
        product != null && product.tracksStock() ? request.sku() : null,
        request.quantity(),
        product == null ? request.unitPriceMinor() : product.priceMinor());
    untrackedSku = sku == null ? request.sku() : null;
    name = request.name();
    productName = product == null ? null : Objects.requireNonNullElse(product.name(), sku());
  }

  OrderLine(ResultSet row) throws SQLException {
    this(
        row.getInt("line_number"),
        row.getString("sku"),
        row.getInt("quantity"),
        row.getLong("unit_price_minor"));
    untrackedSku = row.getString("untracked_sku");
    name = row.getString("name");
    productName = row.getString("product_name");
  }

  /** The views of lines that have their names and no returns; else use {@link OrderLineReader}. */
  static List<OrderView.Line> views(List<OrderLine> lines) {
    return lines.stream().map(OrderLine::view).toList();
  }

  private OrderView.Line view() {
    return new OrderView.Line(
        sku(), name == null ? productName : name, quantity, unitPriceMinor, 0);
  }

  boolean lacksName() {
    return name == null && productName == null;
  }

  PlaceOrder.Line toRequest() {
    return new PlaceOrder.Line(sku(), quantity, name, name == null ? null : unitPriceMinor);
  }

  public boolean holdsStock() {
    return sku != null;
  }

  void setOrder(Order owner) {
    order = owner;
  }

  /** The caller counts the line's units, by {@link Product#reservation}. */
  SqlChange insert(String orderId) {
    return SqlChange.of(
        """
        INSERT INTO order_line (order_id, line_number, sku, quantity, unit_price_minor, untracked_sku, name, product_name, is_counted)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, 1)""",
        orderId,
        lineNumber,
        sku,
        quantity,
        unitPriceMinor,
        untrackedSku,
        name,
        productName);
  }

  int lineNumber() {
    return lineNumber;
  }

  /** Null for a line without a product. */
  public String sku() {
    return holdsStock() ? sku : untrackedSku;
  }

  public int quantity() {
    return quantity;
  }

  long unitPriceMinor() {
    return unitPriceMinor;
  }

  /** The primary key, which JPA requires as a class. */
  public static class Key implements Serializable {

    private static final long serialVersionUID = 1L;

    private String order;
    private int lineNumber;

    /** For JPA. */
    public Key() {}

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && Objects.equals(order, key.order)
          && lineNumber == key.lineNumber;
    }

    @Override
    public int hashCode() {
      return Objects.hash(order, lineNumber);
    }
  }
}
