package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.TicketsArchive;

/** An application that was built with the released SDK is built and runs with this one. */
class LibraryPromiseIT {

  private static final String SIGNATURES = "sdk.jar";

  @Test
  void everyPublicOrProtectedPartOfTheReleasedClassesIsAsItWas() throws IOException {
    LibraryApi.writeSignatures(TicketsArchive.sdk(), Promises.tested(SIGNATURES));
    assertThat(LibraryApi.broken(Promises.released(SIGNATURES), TicketsArchive.sdk())).isEmpty();
  }
}
