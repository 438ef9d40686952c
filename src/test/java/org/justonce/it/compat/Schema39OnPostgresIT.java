package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/** Tests the upgrade from a PostgreSQL snapshot of the release with schema version 39. */
@Tag("landing")
@OwnServers
@OnLibertyOnly("the embedded broker's folder")
class Schema39OnPostgresIT extends Schema39Contract {

  Schema39OnPostgresIT(TestBed bed) {
    super(
        bed,
        ReleasedData.onPostgres("schema-39", bed.postgres().create("schema_39")),
        "schema-39-postgres");
  }
}
