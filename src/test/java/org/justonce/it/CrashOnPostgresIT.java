package org.justonce.it;

import org.junit.jupiter.api.extension.ExtendWith;

/** The crash on PostgreSQL, which outlives the server. */
@OwnServers
@ExtendWith(TestBedExtension.class)
class CrashOnPostgresIT extends CrashContract {

  CrashOnPostgresIT(TestBed bed) {
    super(bed, site(bed));
  }

  private static Site site(TestBed bed) {
    PostgresDatabase database = bed.postgres().create("crash");
    // a broker that outlives the server offers the message to each of its dying consumers
    ServerSetup setup =
        ServerSetup.postgres("crash-postgres", bed.testArchive(), database)
            .without("justonce.broker.max-delivery-attempts");
    return new Site(bed.start(setup), database.rows());
  }
}
