package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.justonce.catalogue.ManyProducts;

/** Changes the products as an import says, bit by bit, so that no order waits for all of it. */
@ApplicationScoped
class ImportApplication {

  private ImportStore store;
  private ManyProducts products;

  /** For the container. */
  ImportApplication() {}

  @Inject
  ImportApplication(ImportStore store, ManyProducts products) {
    this.store = store;
    this.products = products;
  }

  /**
   * Applies what is left of an import. What throws can be tried again.
   *
   * <p>Transaction: none; each batch of rows has its own, in which it is also forgotten.
   */
  void apply(ProductImport ready) {
    boolean more = true;
    while (more && !Thread.currentThread().isInterrupted()) {
      more =
          store.applyNext(
              ready,
              rows ->
                  products.change(
                      rows.stream().map(ProductLine::product).toList(), ready.source()));
    }
  }

  /** What is done with a batch of rows. */
  interface Change {
    void apply(List<ProductLine> rows);
  }
}
