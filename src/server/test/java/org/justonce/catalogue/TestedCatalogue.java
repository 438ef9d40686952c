package org.justonce.catalogue;

import java.time.Duration;
import java.util.Collections;
import org.justonce.fixture.Transactions;

/** The catalogue's services for tests without a server. They join the caller's transaction. */
public record TestedCatalogue(
    Catalogue catalogue, Inventory inventory, ProductTurns turns, ProductBatchWriter batchWriter) {

  public TestedCatalogue(Transactions transactions, StockLevels levels) {
    this(
        new Catalogue(transactions.entityManager, transactions.database, levels),
        new Inventory(transactions.database),
        new ProductTurns(transactions.registry, Duration.ofMinutes(5)),
        new ProductBatchWriter(transactions.database));
  }

  /** Takes all turns for the product, until the caller's transaction ends. */
  public void takeAllTurns(String sku) {
    turns.await(
        Collections.nCopies(ProductTurns.ORDERS_PER_PRODUCT, new Product(sku, "EUR", 1, 1)));
  }

  public static ProductQueries queries(Transactions transactions, StockLevels levels) {
    return transactions.proxyOf(
        ProductQueries.class,
        new ProductQueries(transactions.entityManager, transactions.database, levels));
  }
}
