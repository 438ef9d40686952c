package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

@Tag("landing")
@OwnServers
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("the embedded broker's folder")
class Schema30OnPostgresIT extends Schema30Contract {

  Schema30OnPostgresIT(TestBed bed) {
    super(
        bed,
        ReleasedData.onPostgres("schema-30", bed.postgres().create("schema_30")),
        "schema-30-postgres");
  }
}
