package org.justonce.catalogue;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.SqlChange;
import org.justonce.sql.StoredInstant;

/**
 * Something that can be ordered, its price, and how many pieces are neither reserved nor sold.
 *
 * <p>Each change is made under the lock of its row.
 */
@Entity
@Table(name = "product")
public class Product {

  private static final String SELECT =
      "SELECT sku, currency, price_minor, available, name, moved, withdrawn_at, track_stock FROM product";

  /** Finds a copy of one by its sku, of which JPA knows nothing. */
  static final SqlQuery<Product> BY_SKU = new SqlQuery<>(SELECT + " WHERE sku = ?", Product::new);

  /** The same, if its stock is tracked. */
  static final SqlQuery<Product> TRACKED_BY_SKU =
      new SqlQuery<>(BY_SKU.sql() + " AND track_stock = 1", Product::new);

  @Id private String sku;

  private String name;

  private String currency;

  @Column(name = "price_minor")
  private long priceMinor;

  private int available;

  @Column(name = "track_stock")
  private int trackStock = 1;

  /** The sum of all movements of the stock. */
  private long moved;

  /** What stock counts have added of it. */
  @Column(insertable = false, updatable = false)
  private long counted;

  @Column(name = "withdrawn_at")
  private Instant withdrawnAt;

  /** For JPA. */
  protected Product() {}

  /** A product for tests of what uses it. */
  public Product(String sku, String currency, long priceMinor, int available) {
    this.sku = sku;
    this.currency = currency;
    this.priceMinor = priceMinor;
    this.available = available;
  }

  private Product(ResultSet row) throws SQLException {
    this(row.getString(1), row.getString(2), row.getLong(3), row.getInt(4));
    name = row.getString(5);
    moved = row.getLong(6);
    withdrawnAt = StoredInstant.of(row.getTimestamp(7));
    trackStock = row.getInt(8);
  }

  /** Finds copies of products by this many SKUs. */
  static SqlQuery<Product> bySkus(int count) {
    String placeholders = String.join(", ", Collections.nCopies(count, "?"));
    return new SqlQuery<>(SELECT + " WHERE sku IN (" + placeholders + ")", Product::new);
  }

  /** Whether so many pieces can be reserved. */
  public boolean has(int quantity) {
    return !tracksStock() || quantity <= available;
  }

  /**
   * The statement that reserves units of a tracked product, and locks its row. It violates the
   * row's check constraint if there are too few units, or if the product is no longer sold as this
   * copy says. A count of changed rows would not do: statements that were sent with it would still
   * run.
   *
   * @param isUnpaid whether the units count as reserved; those of a free order are sold at once
   */
  public SqlChange reservation(int quantity, boolean isUnpaid) {
    return SqlChange.of(
        """
        UPDATE product SET available = CASE
          WHEN price_minor = ? AND currency = ? AND track_stock = 1 AND withdrawn_at IS NULL
          THEN available - ? ELSE -1 END, ordered = ordered + ?
        WHERE sku = ?""",
        priceMinor,
        currency,
        quantity,
        isUnpaid ? quantity : 0,
        sku);
  }

  /** The statement that makes reserved units available again, and locks the product's row. */
  public static SqlChange release(String sku, int quantity) {
    return SqlChange.of(
        "UPDATE product SET available = available + ? WHERE sku = ?", quantity, sku);
  }

  /**
   * Adds pieces that have come, or takes away pieces that have gone, otherwise than by an order.
   *
   * @param quantity below 0 for pieces that have gone
   * @throws IllegalStateException when there would be fewer than none
   * @throws ArithmeticException when there would be too many to count
   */
  void move(int quantity) {
    int rest = Math.addExact(available, quantity);
    if (rest < 0) {
      throw new IllegalStateException("not so many pieces available");
    }
    available = rest;
    moved = Math.addExact(moved, quantity);
  }

  /** Gives it another name and price, and sells it again if it was withdrawn. */
  void change(PutProduct command) {
    name = command.name();
    currency = command.currency();
    priceMinor = command.priceMinor();
    withdrawnAt = null;
    if (command.trackStock() != null) {
      trackStock = command.trackStock() ? 1 : 0;
    }
  }

  /** Sells no more of it; orders that were placed keep their pieces. */
  void withdraw(Instant now) {
    if (!isWithdrawn()) {
      withdrawnAt = now;
    }
  }

  /** Whether it cannot be ordered any more. */
  public boolean isWithdrawn() {
    return withdrawnAt != null;
  }

  /** What tells it from others. */
  public String sku() {
    return sku;
  }

  /** Null when nobody has given it one. */
  public String name() {
    return name;
  }

  /** The ISO 4217 code of the price. */
  public String currency() {
    return currency;
  }

  /** The price of one piece, in minor units. */
  public long priceMinor() {
    return priceMinor;
  }

  /** How many pieces are neither reserved nor sold. */
  public int available() {
    return available;
  }

  /** Whether orders reserve its units; if not, it is never sold out. */
  public boolean tracksStock() {
    return trackStock == 1;
  }

  /** The sum of what stock counts have added; not known to a copy. */
  public long counted() {
    return counted;
  }
}
