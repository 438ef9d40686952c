package org.justonce.it.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests the start of a node on tables that were copied with their triggers enabled. */
@Tag("proof")
class RecountIT {

  @Test
  void aStartCorrectsTheReservedUnits(TestBed bed) {
    PostgresDatabase database = bed.postgres().create("recount");
    try (AppServer server =
        bed.start(ServerSetup.postgres("recount", TestArchive.product(), database))) {
      Site app = new Site(server, database.rows());
      SaleProduct product = SaleProduct.create(app, 10);
      app.acme().order(product.sku(), 3).send().assertStatus(201);
      server.stop();
      database.rows().run("SELECT add_reserved_units(?, 3)", product.sku());
      server.restart();

      await().untilAsserted(() -> assertThat(product.level()).containsExactly(7, 3, 0));
      await().until(() -> server.log().contains("have been corrected: " + product.sku()));
    }
  }
}
