package org.justonce.it.library;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Runs the library tests on an Open Liberty with few features enabled. */
@OwnServers
@OnLibertyOnly("it starts its own kind of server")
@Tag("landing")
class LibraryOnLibertyIT extends LibraryContract {

  LibraryOnLibertyIT(TestBed bed) throws IOException {
    super(bed, ServerKind.LIBERTY);
  }

  @Override
  String missingUnitMessage() {
    return "Justonce cannot start. It has no persistence unit.";
  }

  @Override
  String startupFailureMessage(String application) {
    return "CWWKZ0002E: An exception occurred while starting the application " + application;
  }
}
