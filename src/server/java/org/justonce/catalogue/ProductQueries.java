package org.justonce.catalogue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.justonce.platform.Database;
import org.justonce.sql.ListQuery;
import org.justonce.text.StoredText;

/** Read-only queries for products and their stock. They take no locks. */
@ApplicationScoped
@Transactional
public class ProductQueries {

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private StockLevels levels;

  /** For the container. */
  public ProductQueries() {}

  ProductQueries(EntityManager entityManager, Database database, StockLevels levels) {
    this.entityManager = entityManager;
    this.database = database;
    this.levels = levels;
  }

  /** Finds a product with its stock level. Transaction: required. */
  public Optional<ProductView> find(String sku) {
    database.connect();
    return Optional.of(sku)
        .filter(StoredText.FORM.asMatchPredicate())
        .map(validSku -> entityManager.find(Product.class, validSku))
        .flatMap(product -> views(List.of(product)).stream().findFirst());
  }

  /** Returns the existing products among these SKUs, keyed by SKU. Transaction: required. */
  public Map<String, Product> findBySkus(Collection<String> skus) {
    database.connect();
    List<String> validSkus =
        skus.stream().filter(StoredText.FORM.asMatchPredicate()).distinct().toList();
    if (validSkus.isEmpty()) {
      return Map.of();
    }
    return entityManager
        .createQuery("SELECT p FROM Product p WHERE p.sku IN :skus", Product.class)
        .setParameter("skus", validSkus)
        .getResultStream()
        .collect(Collectors.toMap(Product::sku, Function.identity()));
  }

  /**
   * Returns a page of products, ordered by SKU.
   *
   * <p>Transaction: required.
   *
   * @param after the last SKU of the previous page; null for the first page
   * @param limit the page size, at least 1
   */
  public List<ProductView> list(ProductFilter filter, String after, int limit) {
    database.connect();
    ListQuery query =
        new ListQuery("SELECT p FROM Product p")
            .and(
                "(LOCATE(?, LOWER(p.sku)) > 0 OR LOCATE(?, LOWER(p.name)) > 0)",
                filter.text() == null ? null : filter.text().toLowerCase(Locale.ROOT));
    if (filter.withdrawn() != null) {
      query.and("p.withdrawnAt IS " + (filter.withdrawn() ? "NOT NULL" : "NULL"));
    }
    return views(query.orderBy("p.sku").after(after).entities(entityManager, Product.class, limit));
  }

  /** Adds the stock levels, and omits a product whose row was deleted since it was read. */
  private List<ProductView> views(List<Product> products) {
    Map<String, StockLevel> levelsBySku = levels.of(products.stream().map(Product::sku).toList());
    return products.stream()
        .filter(product -> levelsBySku.containsKey(product.sku()))
        .map(product -> ProductView.of(product, levelsBySku.get(product.sku())))
        .toList();
  }

  /**
   * Returns a page of a product's stock movements, newest first; empty for an unknown product.
   *
   * <p>Transaction: required.
   *
   * @param after the id of the last movement of the previous page; null for the first page
   * @param limit the page size, at least 1
   */
  public Optional<List<StockMovement>> movements(String sku, String after, int limit) {
    database.connect();
    if (findBySkus(List.of(sku)).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new ListQuery("SELECT m FROM StockMovement m")
            .and("m.sku = ?", sku)
            .orderBy("m.id DESC")
            .after(after)
            .entities(entityManager, StockMovement.class, limit));
  }

  /** Whether the catalogue has no products. Transaction: required. */
  public boolean isEmpty() {
    database.connect();
    return entityManager
        .createQuery("SELECT p.sku FROM Product p", String.class)
        .setMaxResults(1)
        .getResultList()
        .isEmpty();
  }

  /** Returns the stock levels of these products, keyed by SKU. Transaction: required. */
  public Map<String, StockLevel> levels(Collection<String> skus) {
    database.connect();
    return levels.of(skus);
  }

  /** Returns a page of SKUs; {@code after} is "" for the first page. Transaction: required. */
  public List<String> skus(String after, int limit) {
    database.connect();
    return entityManager
        .createQuery(
            "SELECT p.sku FROM Product p WHERE p.sku > :after ORDER BY p.sku", String.class)
        .setParameter("after", after)
        .setMaxResults(limit)
        .getResultList();
  }
}
