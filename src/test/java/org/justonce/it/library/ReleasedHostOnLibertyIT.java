package org.justonce.it.library;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Runs the library's backward compatibility tests on Open Liberty, with EclipseLink. */
@Tag("landing")
class ReleasedHostOnLibertyIT extends ReleasedHostContract {

  ReleasedHostOnLibertyIT(TestBed bed) throws IOException {
    super(bed, ServerKind.LIBERTY);
  }
}
