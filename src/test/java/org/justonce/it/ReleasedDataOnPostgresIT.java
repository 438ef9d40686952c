package org.justonce.it;

import org.junit.jupiter.api.extension.ExtendWith;

/** Data of a node with a PostgreSQL. */
@OwnServers
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("the embedded broker's folder")
class ReleasedDataOnPostgresIT extends ReleasedDataContract {

  ReleasedDataOnPostgresIT(TestBed bed) {
    super(
        bed,
        ReleasedData.onPostgres("schema-15", bed.postgres().create("released")),
        "released-postgres");
  }
}
