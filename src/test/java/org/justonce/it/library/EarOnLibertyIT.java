package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Runs the library's EAR tests on Open Liberty. A "shelf" holds one test's example item rows. */
@Tag("landing")
class EarOnLibertyIT extends EarContract {

  EarOnLibertyIT(TestBed bed) throws IOException {
    super(bed, ServerKind.LIBERTY);
  }

  /**
   * Open Liberty runs no servlet initializer from an EAR's {@code lib}, so the library's servlet
   * filter is missing.
   */
  @Test
  void aFormPostIsRejectedIfTheServletListenerIsNotDeclared() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    defaultDeployment.assertRejected(
        shelf.postForm(), UNSUPPORTED, "org.justonce.library.WebModuleSetup");

    assertThat(shelf.addedItemCount()).isZero();
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS_ORDER)
  void withTheServletFilterAnErrorPageIsStoredOnlyAfterAWrite() throws IOException {
    StockClient stock = deploy(StockArchive.war("attempts"));

    stock.assertAttempts("", "JDBC servlet 403", true, 2);
    stock.assertAttempts("", "READ servlet 403", false, 0);
    stock.assertAttempts("/leased", "NOTHING servlet 429", false, 0);
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS_ORDER)
  void theLibraryMayBeAnEjbModule() throws IOException {
    StockClient stock = deploy(StockArchive.EarLayout.LIBRARY_AS_MODULE);

    stock.assertIdempotent("items");
    stock.assertDeduplicated();
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS_ORDER)
  void aSettingSelectsOneOfSeveralPersistenceUnits() throws IOException {
    deploy(StockArchive.EarLayout.TWO_UNITS).assertIdempotent("items");
  }

  @Test
  @Tag("proof")
  @Order(BROKEN_LAYOUTS_ORDER)
  void anEarWithoutAWarStillSendsOutboxEvents() throws IOException {
    server.deploy(StockArchive.ear(StockArchive.EarLayout.LISTENERS_ONLY, ServerKind.LIBERTY));
    await().atMost(AppServer.START).until(() -> server.status("/stock/api/front") == 404);

    database
        .rows()
        .run(
            """
            INSERT INTO outbox (id, stream, sequence, type, payload, created_at)
            VALUES ('left', 'left', 1, 'item.stocked', '{}', now())""");

    String unsentCountSql = "SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL";
    await().atMost(AppServer.START).until(() -> database.rows().count(unsentCountSql) == 0);
  }
}
