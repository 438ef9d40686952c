package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/** Runs the upgrade tests on schema 15 data in PostgreSQL. */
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
