package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/** Tests the upgrade from a PostgreSQL snapshot of the release with schema version 30. */
@Tag("landing")
@OwnServers
@OnLibertyOnly("the embedded broker's folder")
class Schema30OnPostgresIT extends Schema30Contract {

  Schema30OnPostgresIT(TestBed bed) {
    super(
        bed,
        ReleasedData.onPostgres("schema-30", bed.postgres().create("schema_30")),
        "schema-30-postgres");
  }
}
