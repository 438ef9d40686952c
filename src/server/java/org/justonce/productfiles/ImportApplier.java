package org.justonce.productfiles;

import jakarta.inject.Inject;
import org.justonce.catalogue.ProductBatchWriter;
import org.justonce.container.NodeSingleton;

/** Applies a product import in batches, so that orders wait only briefly for product locks. */
@NodeSingleton
record ImportApplier(ImportStore store, ProductBatchWriter products) {

  @Inject
  ImportApplier {}

  /**
   * Applies the remaining rows of an import. It is safe to call again after an exception.
   * Transaction: none; each batch is applied and deleted in its own transaction.
   */
  void apply(ProductImport productImport) {
    boolean hasMore = true;
    while (hasMore && !Thread.currentThread().isInterrupted()) {
      hasMore =
          store.applyNext(
              productImport,
              rows ->
                  products.apply(
                      rows.stream().map(ProductLine::product).toList(), productImport.source()));
    }
  }
}
