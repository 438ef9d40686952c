package org.justonce.catalogue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import org.justonce.platform.Database;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.sql.StoredInstant;
import org.justonce.text.StoredText;

/**
 * Creates and updates products and records their stock movements. A rejection is returned as a
 * result before anything changes, so the caller's transaction can still commit.
 *
 * <p>Each call locks one product. A lock timeout throws {@link
 * jakarta.persistence.PersistenceException}, which means 503 {@code busy} or a redelivery.
 */
@ApplicationScoped
@Transactional
public class Catalogue {

  /** Far enough below the column's maximum that reserved units can always be returned. */
  private static final int MAX_AVAILABLE = 1_000_000_000;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private StockLevels levels;

  /** For the container. */
  public Catalogue() {}

  Catalogue(EntityManager entityManager, Database database, StockLevels levels) {
    this.entityManager = entityManager;
    this.database = database;
    this.levels = levels;
  }

  /**
   * Creates or updates the product. Existing orders keep their price. A withdrawn product is put on
   * sale again.
   *
   * <p>If concurrent requests create the same product, one creates it and the others update it.
   *
   * <p>Transaction: required.
   */
  public ProductResult put(PutProduct command) {
    boolean isNew = createIfAbsent(command);
    StockLevel levelBefore = level(command.sku());
    Product product = lock(command.sku()).orElseThrow();
    if (isNew) {
      return new ProductResult.Created(ProductView.of(product, levelBefore));
    }
    if (!product.currency().equals(command.currency()) && level(command.sku()).reserved() > 0) {
      return new ProductResult.Rejected(
          Problem.of(
              CatalogueProblem.PRODUCT_CURRENCY_IN_USE,
              "Orders in " + product.currency() + " wait for their payment."));
    }
    product.change(command);
    return new ProductResult.Changed(ProductView.of(product, levelBefore));
  }

  /** Creates the product; returns false if its SKU exists. Transaction: required. */
  public boolean createIfAbsent(PutProduct command) {
    return database.insertIfAbsent(
        """
        INSERT INTO product (sku, name, currency, price_minor, available, opening, track_stock)
        VALUES (?, ?, ?, ?, 0, 0, ?)""",
        command.sku(),
        command.name(),
        command.currency(),
        command.priceMinor(),
        Boolean.FALSE.equals(command.trackStock()) ? 0 : 1);
  }

  /** Takes a product off sale, but keeps it listed and its orders valid. Transaction: required. */
  public ProductResult withdraw(String sku) {
    database.connect();
    StockLevel levelBefore = level(sku);
    Optional<Product> found = lock(sku);
    if (found.isEmpty()) {
      return new ProductResult.Rejected(CatalogueProblem.notFound(sku));
    }
    Product product = found.get();
    product.withdraw(StoredInstant.now());
    return new ProductResult.Changed(ProductView.of(product, levelBefore));
  }

  /**
   * Adds or removes stock, once per product and reference, however often the command is sent.
   *
   * <p>Transaction: required.
   *
   * @param actor the user or client that sent the command, 1 to 64 characters
   */
  public MovementResult moveStock(MoveStock command, String actor) {
    database.connect();
    Optional<Product> found = lock(command.sku());
    if (found.isEmpty()) {
      return new MovementResult.Rejected(CatalogueProblem.notFound(command.sku()));
    }
    Product product = found.get();
    StockMovement existing =
        entityManager.find(
            StockMovement.class, new StockMovement.Key(command.sku(), command.reference()));
    if (existing != null) {
      return existing.quantity() == command.quantity()
          ? new MovementResult.AlreadyMoved(existing)
          : new MovementResult.Rejected(referenceUsed(existing));
    }
    long newAvailable = (long) product.available() + command.quantity();
    if (newAvailable < 0 || newAvailable > MAX_AVAILABLE) {
      return new MovementResult.Rejected(
          newAvailable < 0 ? insufficientStock(product) : stockTooLarge());
    }
    product.move(command.quantity());
    StockMovement movement =
        new StockMovement(command, product.available(), actor, StoredInstant.now());
    entityManager.persist(movement);
    return new MovementResult.Moved(movement);
  }

  private static Problem referenceUsed(StockMovement existing) {
    return Problem.of(
        CatalogueProblem.MOVEMENT_REFERENCE_USED,
        "The movement with this reference has the quantity " + existing.quantity() + ".");
  }

  private static Problem insufficientStock(Product product) {
    return Problem.of(
        CatalogueProblem.INSUFFICIENT_INVENTORY,
        "Only " + product.available() + " of '" + product.sku() + "' are available.");
  }

  private static Problem stockTooLarge() {
    return Problem.validation(
        List.of(
            new FieldError("quantity", "range", "makes the stock larger than " + MAX_AVAILABLE)));
  }

  private Optional<Product> lock(String sku) {
    return Optional.of(sku)
        .filter(StoredText.FORM.asMatchPredicate())
        .map(
            validSku ->
                entityManager.find(Product.class, validSku, LockModeType.PESSIMISTIC_WRITE));
  }

  /** Returns null for an unknown SKU. The query can be slow, so call it before locking. */
  private StockLevel level(String sku) {
    return StoredText.FORM.matcher(sku).matches() ? levels.of(List.of(sku)).get(sku) : null;
  }
}
