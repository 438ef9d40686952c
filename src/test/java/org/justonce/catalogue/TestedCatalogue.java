package org.justonce.catalogue;

import java.time.Duration;
import org.justonce.platform.Transactions;

/** The catalogue's services for tests without a server. They join the caller's transaction. */
public record TestedCatalogue(
    Catalogue catalogue, Inventory inventory, ProductTurns turns, ProductBatchWriter batchWriter) {

  public TestedCatalogue(Transactions transactions, StockLevels levels) {
    this(
        new Catalogue(transactions.entityManager, transactions.database, levels),
        new Inventory(transactions.database),
        new ProductTurns(transactions.registry, Duration.ofSeconds(1)),
        new ProductBatchWriter(transactions.database));
  }

  public static ProductQueries queries(Transactions transactions, StockLevels levels) {
    return transactions.proxyOf(
        ProductQueries.class,
        new ProductQueries(transactions.entityManager, transactions.database, levels));
  }
}
