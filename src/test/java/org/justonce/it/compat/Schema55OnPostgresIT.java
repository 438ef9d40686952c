package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Tests the upgrade from a PostgreSQL snapshot of the release with schema version 55. */
@Tag("landing")
@OwnServers
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("the embedded broker's folder")
class Schema55OnPostgresIT extends Schema55Contract {

  Schema55OnPostgresIT(TestBed bed) {
    super(
        bed,
        ReleasedData.onPostgres("schema-55", bed.postgres().create("schema_55")),
        "schema-55-postgres");
  }
}
