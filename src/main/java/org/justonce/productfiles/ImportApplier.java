package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.justonce.catalogue.ProductBatchWriter;

/** Applies a product import in batches, so that orders wait only briefly for product locks. */
@ApplicationScoped
class ImportApplier {

  private ImportStore store;
  private ProductBatchWriter products;

  /** For the container. */
  ImportApplier() {}

  @Inject
  ImportApplier(ImportStore store, ProductBatchWriter products) {
    this.store = store;
    this.products = products;
  }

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

  /** Applies one batch of the file's rows to the products. */
  interface BatchHandler {
    void apply(List<ProductLine> rows);
  }
}
