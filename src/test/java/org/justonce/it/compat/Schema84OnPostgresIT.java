package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Tests the upgrade from a PostgreSQL snapshot of the release with schema version 84. */
@Tag("landing")
@OwnServers
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("the embedded broker's folder")
class Schema84OnPostgresIT extends Schema84Contract {

  Schema84OnPostgresIT(TestBed bed) {
    super(
        bed,
        ReleasedData.onPostgres("schema-84", bed.postgres().create("schema_84")),
        "schema-84-postgres");
  }
}
