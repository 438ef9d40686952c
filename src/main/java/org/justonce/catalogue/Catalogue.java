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
import org.justonce.platform.StoredInstant;
import org.justonce.platform.StoredText;

/**
 * Makes and changes products and moves their stock. A refusal is a result, given before anything
 * was changed, so the transaction that carries it can be committed.
 *
 * <p>One product is locked in each call. A lock that is not to be had in time is a {@link
 * jakarta.persistence.PersistenceException}: 503 {@code busy} to a client, redelivery to a broker.
 */
@ApplicationScoped
@Transactional
public class Catalogue {

  /** On the shelf; far enough from what is stored that reserved pieces can always come back. */
  private static final int MOST = 1_000_000_000;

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
   * Makes the product, or gives it another name and price. Orders that were placed keep their
   * price. A withdrawn product is sold again.
   *
   * <p>Of rivals that make one product, one makes it and the others change it.
   *
   * <p>Transaction: required.
   */
  public ProductResult put(PutProduct command) {
    boolean isNew = make(command);
    StockLevel before = level(command.sku());
    Product product = lock(command.sku()).orElseThrow();
    if (isNew) {
      return new ProductResult.Made(ProductView.of(product, before));
    }
    if (!product.currency().equals(command.currency()) && level(command.sku()).reserved() > 0) {
      return new ProductResult.Refused(
          Problem.of(
              CatalogueProblem.PRODUCT_CURRENCY_IN_USE,
              "Orders in " + product.currency() + " wait for their payment."));
    }
    product.change(command);
    return new ProductResult.Changed(ProductView.of(product, before));
  }

  /**
   * Makes the product, unless there is one with this sku.
   *
   * <p>Transaction: required.
   *
   * @return whether this call made it
   */
  public boolean make(PutProduct command) {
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

  /**
   * Withdraws a product: it cannot be ordered any more. Orders that were placed are not affected,
   * and it stays in the list.
   *
   * <p>Transaction: required.
   */
  public ProductResult withdraw(String sku) {
    database.connect();
    StockLevel before = level(sku);
    Optional<Product> found = lock(sku);
    if (found.isEmpty()) {
      return new ProductResult.Refused(CatalogueProblem.notFound(sku));
    }
    Product product = found.get();
    product.withdraw(StoredInstant.now());
    return new ProductResult.Changed(ProductView.of(product, before));
  }

  /**
   * Counts pieces that came or went, once for each reference of a product, whoever tells of them
   * and however often.
   *
   * <p>Transaction: required.
   *
   * @param actor who says so, 1 to 64 characters
   */
  public MovementResult move(MoveStock command, String actor) {
    database.connect();
    Optional<Product> found = lock(command.sku());
    if (found.isEmpty()) {
      return new MovementResult.Refused(CatalogueProblem.notFound(command.sku()));
    }
    Product product = found.get();
    StockMovement known =
        entityManager.find(
            StockMovement.class, new StockMovement.Key(command.sku(), command.reference()));
    if (known != null) {
      return known.quantity() == command.quantity()
          ? new MovementResult.MovedBefore(known)
          : new MovementResult.Refused(referenceUsed(known));
    }
    long rest = (long) product.available() + command.quantity();
    if (rest < 0 || rest > MOST) {
      return new MovementResult.Refused(rest < 0 ? notEnough(product) : tooMany());
    }
    product.move(command.quantity());
    StockMovement movement =
        new StockMovement(command, product.available(), actor, StoredInstant.now());
    entityManager.persist(movement);
    return new MovementResult.Moved(movement);
  }

  private static Problem referenceUsed(StockMovement known) {
    return Problem.of(
        CatalogueProblem.MOVEMENT_REFERENCE_USED,
        "The movement with this reference has the quantity " + known.quantity() + ".");
  }

  private static Problem notEnough(Product product) {
    return Problem.of(
        CatalogueProblem.INSUFFICIENT_INVENTORY,
        "Only " + product.available() + " of '" + product.sku() + "' are available.");
  }

  private static Problem tooMany() {
    return Problem.validation(
        List.of(new FieldError("quantity", "range", "makes the stock larger than " + MOST)));
  }

  private Optional<Product> lock(String sku) {
    return Optional.of(sku)
        .filter(StoredText.FORM.asMatchPredicate())
        .map(known -> entityManager.find(Product.class, known, LockModeType.PESSIMISTIC_WRITE));
  }

  /**
   * Asked before the product is locked, since it takes longer the more orders wait; null when there
   * is none.
   */
  private StockLevel level(String sku) {
    return StoredText.FORM.matcher(sku).matches() ? levels.of(List.of(sku)).get(sku) : null;
  }
}
