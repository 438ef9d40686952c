package org.justonce.catalogue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.justonce.platform.Database;

/** Reads and locks the products of orders. Rows are locked in SKU order to avoid deadlocks. */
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
   * Locks the products with these skus until the transaction ends.
   *
   * <p>Transaction: mandatory. It waits for any transaction that has locked a product.
   *
   * @throws jakarta.persistence.PersistenceException on a lock timeout: 503 {@code busy}
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void lock(Collection<String> skus) {
    new TreeSet<>(skus).forEach(sku -> database.lock(Product.BY_SKU, sku));
  }

  /**
   * As {@link #lock}, but a product without stock tracking is only read.
   *
   * @return copies of the products, without unknown skus
   */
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

  /** Reads the products in one query, without a lock. Transaction: mandatory. */
  public Map<String, Product> read(List<String> skus) {
    SortedMap<String, Product> found = new TreeMap<>();
    if (!skus.isEmpty()) {
      database
          .read(Product.bySkus(skus.size()), skus.toArray())
          .forEach(product -> found.put(product.sku(), product));
    }
    return found;
  }
}
