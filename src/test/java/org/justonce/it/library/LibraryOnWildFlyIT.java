package org.justonce.it.library;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Runs the library tests on a default WildFly, which has Hibernate and no MicroProfile Metrics. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class LibraryOnWildFlyIT extends LibraryContract {

  LibraryOnWildFlyIT(TestBed bed) throws IOException {
    super(bed, ServerKind.WILDFLY);
  }

  /** WildFly rejects such an application before the library's startup check runs. */
  @Override
  String missingUnitMessage() {
    return "find a persistence unit";
  }

  @Override
  String startupFailureMessage(String application) {
    return "(\"deployment\" => \"" + application + ".war\")";
  }
}
