package org.justonce.catalogue;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import org.justonce.platform.Log;

/** Logs at startup how to create the first product, if the catalogue is empty. */
@Singleton
@Startup
@DependsOn("SchemaMigration")
@TransactionManagement(TransactionManagementType.BEAN)
public class EmptyCatalogueHint {

  private static final Log LOG = Log.of(EmptyCatalogueHint.class);

  @Inject private ProductQueries products;

  @PostConstruct
  void logHint() {
    if (isCatalogueEmpty()) {
      LOG.info(
          "There are no products. To sell from stock, make the first one in the console"
              + " under Products, or with PUT /api/v1/products/{sku}");
    }
  }

  /** Ignores database failures, because a hint must not prevent the start. */
  private boolean isCatalogueEmpty() {
    try {
      return products.isEmpty();
    } catch (RuntimeException e) {
      LOG.trace("Cannot see whether there are products", e);
      return false;
    }
  }
}
