package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/** Tests the upgrade from a PostgreSQL snapshot of the release with schema version 15. */
@OwnServers
@OnLibertyOnly("the embedded broker's folder")
@Tag("proof")
class ReleasedDataOnPostgresIT extends ReleasedDataContract {

  ReleasedDataOnPostgresIT(TestBed bed) {
    super(
        bed,
        ReleasedData.onPostgres("schema-15", bed.postgres().create("released")),
        "released-postgres");
  }
}
