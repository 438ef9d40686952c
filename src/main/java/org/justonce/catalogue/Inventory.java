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

/** The stock rows, always locked in the order of their skus, so that no two callers deadlock. */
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
   * Locks the products with these skus until the transaction ends; unknown skus are left out. What
   * the caller changes in them is written by {@link #writing} alone.
   *
   * <p>Transaction: mandatory. A rival that holds a row is waited for.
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
      forSale(sku).forEach(product -> found.put(sku, product));
    }
    return found;
  }

  private List<Product> forSale(String sku) {
    List<Product> tracked = database.lockMatching(Product.TRACKED_BY_SKU, sku);
    if (!tracked.isEmpty()) {
      return tracked;
    }
    List<Product> read = database.read(Product.BY_SKU, sku);
    // it may have been made or changed just now
    return read.stream().anyMatch(Product::tracksStock) ? database.lock(Product.BY_SKU, sku) : read;
  }

  /**
   * The statements that write how many pieces are left of products that were locked here, for a
   * caller that runs them in this transaction together with others. None for a row that is right.
   */
  public List<SqlChange> writing(Collection<Product> products) {
    List<SqlChange> changes = new ArrayList<>();
    for (Product product : products) {
      if (!product.isAsItsRow()) {
        changes.add(writing(product));
      }
    }
    return changes;
  }

  private SqlChange writing(Product product) {
    return SqlChange.of(
        "UPDATE product SET available = ? WHERE sku = ?", product.available(), product.sku());
  }
}
