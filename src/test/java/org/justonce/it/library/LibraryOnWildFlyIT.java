package org.justonce.it.library;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** The library on a WildFly as it is shipped: with Hibernate, and without metrics. */
@OwnServers
@ExtendWith(TestBedExtension.class)
@Tag("proof")
@Tag("not-per-server")
class LibraryOnWildFlyIT extends LibraryContract {

  LibraryOnWildFlyIT(TestBed bed) throws IOException {
    super(bed, ServerKind.WILDFLY);
  }

  /** WildFly refuses it before the library can. */
  @Override
  String lackOfAUnit() {
    return "find a persistence unit";
  }

  @Override
  String refusalOf(String application) {
    return "(\"deployment\" => \"" + application + ".war\")";
  }
}
