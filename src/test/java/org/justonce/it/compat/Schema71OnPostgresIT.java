package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Tests the upgrade from a PostgreSQL snapshot of the release with schema version 71. */
@Tag("proof")
@OwnServers
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("the embedded broker's folder")
class Schema71OnPostgresIT extends Schema71Contract {

  Schema71OnPostgresIT(TestBed bed) {
    super(
        bed,
        ReleasedData.onPostgres("schema-71", bed.postgres().create("schema_71")),
        "schema-71-postgres");
  }
}
