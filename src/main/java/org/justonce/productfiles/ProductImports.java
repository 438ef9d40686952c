package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;

/**
 * Takes files of products. Each is read in the background; its products are changed only when all
 * its rows are right, and then all of them, whatever stops in between.
 */
@ApplicationScoped
@Transactional
public class ProductImports {

  @Inject private AuditTrail audit;
  @Inject private ImportStore store;
  @Inject private Event<ReceivedFile> received;

  /**
   * Begins to import a file, which is deleted afterwards.
   *
   * <p>Transaction: required.
   *
   * @param actor who has sent it, 1 to 64 characters
   * @param dryRun whether it is to change the products only when it is {@link #confirm confirmed}
   */
  public ProductImport begin(ProductFile file, boolean dryRun, String actor) {
    ProductImport begun = store.begin(actor, dryRun);
    if (!dryRun) {
      audit.note(AuditAction.PRODUCTS_IMPORTED, begun.id(), null);
    }
    received.fire(new ReceivedFile(begun.id(), file));
    return begun;
  }

  /** The import with this id, if there is one. Transaction: required. */
  public Optional<ProductImport> find(String id) {
    return store.find(id);
  }

  /**
   * Lets an import that was a dry run change the products, once, however often it is called.
   *
   * <p>Transaction: required.
   *
   * @throws ProblemException 404 {@code import-not-found}, 409 {@code import-not-previewed}
   */
  public ProductImport confirm(String id) {
    ProductImport known =
        store
            .find(id)
            .orElseThrow(
                () ->
                    new ProblemException(
                        Problem.of(ImportProblem.IMPORT_NOT_FOUND, "There is no such import.")));
    if (known.state() == ImportState.APPLYING || known.state() == ImportState.DONE) {
      return known;
    }
    if (!store.confirm(known)) {
      throw new ProblemException(
          Problem.of(
              ImportProblem.IMPORT_NOT_PREVIEWED, "The import is " + known.state().name() + "."));
    }
    audit.note(AuditAction.PRODUCTS_IMPORTED, id, null);
    return known;
  }
}
