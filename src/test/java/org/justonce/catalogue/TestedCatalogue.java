package org.justonce.catalogue;

import org.justonce.platform.Transactions;

/** Products and stock on the store harness; both join their caller's transaction. */
public record TestedCatalogue(Catalogue catalogue, Inventory inventory) {

  public TestedCatalogue(Transactions transactions, StockLevels levels) {
    this(
        new Catalogue(transactions.entityManager, transactions.database, levels),
        new Inventory(transactions.database));
  }
}
