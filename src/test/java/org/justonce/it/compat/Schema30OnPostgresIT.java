package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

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
