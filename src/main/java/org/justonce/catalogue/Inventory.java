package org.justonce.catalogue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/** Locks products and writes their stock. Rows are locked in SKU order to avoid deadlocks. */
@ApplicationScoped
public class Inventory {

  private Database database;

  /** For the container. */
  public Inventory() {}

  @Inject
  Inventory(Database database) {
    this.database = database;
  }

  /**
   * Locks the products with these skus until the transaction ends; unknown skus are left out.
   * Changes to the products are saved only through {@link #stockUpdates}.
   *
   * <p>Transaction: mandatory. It waits for any transaction that has locked a product.
   *
   * @throws jakarta.persistence.PersistenceException on a lock timeout: 503 {@code busy}
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public Map<String, Product> lock(Collection<String> skus) {
    SortedMap<String, Product> locked = new TreeMap<>();
    for (String sku : new TreeSet<>(skus)) {
      database.lock(Product.BY_SKU, sku).forEach(product -> locked.put(sku, product));
    }
    return locked;
  }

  /** As {@link #lock}, but a product without stock tracking is only read. */
  @Transactional(Transactional.TxType.MANDATORY)
  public Map<String, Product> lockForSale(Collection<String> skus) {
    SortedMap<String, Product> found = new TreeMap<>();
    for (String sku : new TreeSet<>(skus)) {
      lockIfTracked(sku).forEach(product -> found.put(sku, product));
    }
    return found;
  }

  private List<Product> lockIfTracked(String sku) {
    List<Product> tracked = database.lockMatching(Product.TRACKED_BY_SKU, sku);
    if (!tracked.isEmpty()) {
      return tracked;
    }
    List<Product> unlocked = database.read(Product.BY_SKU, sku);
    // The product may have been created, or begun to track stock, since the first query.
    return unlocked.stream().anyMatch(Product::tracksStock)
        ? database.lock(Product.BY_SKU, sku)
        : unlocked;
  }

  /**
   * Returns an UPDATE for each locked product whose available quantity has changed. The caller runs
   * the statements in the same transaction.
   */
  public List<SqlChange> stockUpdates(Collection<Product> products) {
    List<SqlChange> changes = new ArrayList<>();
    for (Product product : products) {
      if (!product.isAsItsRow()) {
        changes.add(stockUpdates(product));
      }
    }
    return changes;
  }

  private SqlChange stockUpdates(Product product) {
    return SqlChange.of(
        "UPDATE product SET available = ? WHERE sku = ?", product.available(), product.sku());
  }
}
