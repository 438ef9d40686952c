package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.BuildOutput;

/** An application that was built with a released library is built and runs with this one. */
class LibraryPromiseIT {

  @ParameterizedTest
  @CsvSource({
    "schema-15, sdk.jar",
    "schema-30, sdk.jar",
    "schema-30, layers.jar",
    "schema-30, client.jar",
    "schema-39, sdk.jar",
    "schema-39, layers.jar",
    "schema-39, client.jar"
  })
  void everyPublicOrProtectedPartOfTheReleasedClassesIsAsItWas(String release, String jar)
      throws IOException {
    File built = BuildOutput.ofLibraries("justonce-" + jar).toFile();
    LibraryApi.writeSignatures(built, Promises.tested(jar));

    assertThat(LibraryApi.broken(Promises.released(release, jar), built)).isEmpty();
  }
}
