package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Runs the upgrade tests on schema 15 data in PostgreSQL. */
@OwnServers
@ExtendWith(TestBedExtension.class)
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
