package org.justonce.it.chaos;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Runs the crash tests on PostgreSQL, which keeps running when the server is killed. */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@Tag("landing")
class CrashOnPostgresIT extends CrashContract {

  CrashOnPostgresIT(TestBed bed) {
    super(bed, startServer(bed));
  }

  private static Site startServer(TestBed bed) {
    PostgresDatabase database = bed.postgres().create("crash");
    // With a stand-alone broker, each crash of a consumer uses up a delivery attempt.
    ServerSetup setup =
        ServerSetup.postgres("crash-postgres", bed.testArchive(), database)
            .without("justonce.broker.max-delivery-attempts");
    return new Site(bed.start(setup), database.rows());
  }
}
