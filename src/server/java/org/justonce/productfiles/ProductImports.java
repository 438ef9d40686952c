package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.platform.ProblemException;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;

/**
 * Starts and confirms product imports. A file is read in the background and applied only if all its
 * rows are valid. It is then applied completely, even if a node crashes.
 */
@ApplicationScoped
@Transactional
public class ProductImports {

  @Inject private AuditTrail audit;
  @Inject private ImportStore store;
  @Inject private UploadRoom uploadRoom;
  @Inject private Event<ReceivedFile> fileReceived;

  /**
   * Begins to import a file, which is deleted afterwards. Transaction: required.
   *
   * @param actor the user who uploaded the file, 1 to 64 characters
   * @param dryRun whether the products change only after the import is {@link #confirm confirmed}
   * @throws ProblemException 503 {@code overloaded} if too many files are waiting to be read
   */
  public ProductImport begin(ProductFile file, boolean dryRun, String actor) {
    ProductImport productImport = store.begin(actor, dryRun);
    if (!dryRun) {
      audit.record(AuditAction.PRODUCTS_IMPORTED, productImport.id(), null);
    }
    fileReceived.fire(new ReceivedFile(productImport.id(), actor, file));
    // This follows the event, so that the rollback after a rejection deletes the file.
    uploadRoom.reserve(file.path(), productImport.id(), actor, file.path().toFile().length());
    return productImport;
  }

  /** Transaction: required. */
  public Optional<ProductImport> find(String id) {
    return store.find(id);
  }

  /**
   * Confirms a dry run, so that its changes are applied. Repeated calls have no further effect.
   *
   * <p>Transaction: required.
   *
   * @throws ProblemException 404 {@code import-not-found}, 409 {@code import-not-previewed}
   */
  public ProductImport confirm(String id) {
    ProductImport productImport =
        store
            .find(id)
            .orElseThrow(
                () ->
                    new ProblemException(
                        ImportProblem.IMPORT_NOT_FOUND, "There is no such import."));
    if (productImport.state() == ImportState.APPLYING
        || productImport.state() == ImportState.DONE) {
      return productImport;
    }
    if (!store.tryConfirm(productImport)) {
      throw new ProblemException(
          ImportProblem.IMPORT_NOT_PREVIEWED, "The import is " + productImport.state() + ".");
    }
    audit.record(AuditAction.PRODUCTS_IMPORTED, id, null);
    return productImport;
  }
}
