package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.it.rig.BuildOutput;

/** Tests that the library jars are source and binary compatible with every release. */
class LibraryPromiseIT {

  /**
   * For each release, the records to which a later release added components. No build can match
   * both forms, so the later form is the one that must be kept.
   */
  private static final Map<String, List<String>> RECORDS_EXTENDED_AFTER_RELEASE =
      Map.of(
          "schema-15", List.of("org.justonce.messaging.WaitingEvent"),
          "schema-30", List.of("org.justonce.client.Problem"),
          "schema-39",
              List.of("org.justonce.client.Problem", "org.justonce.messaging.OutgoingMessage"));

  @ParameterizedTest
  @MethodSource(Promises.RELEASES)
  void everyReleasedRecordHasTheSameComponents(String release)
      throws IOException, ClassNotFoundException {
    Set<String> records = new TreeSet<>();
    for (String jar : List.of("sdk.jar", "layers.jar", "client.jar")) {
      records.addAll(
          RecordComponents.signaturesIn(BuildOutput.libraryFile("justonce-" + jar).toFile()));
    }
    Promises.writeCurrent("records.txt", records);

    assertThat(Promises.missingLines(release, "records.txt", records))
        .as("released records whose components have changed")
        .map(line -> line.substring(0, line.indexOf('(')))
        .containsExactlyElementsOf(RECORDS_EXTENDED_AFTER_RELEASE.getOrDefault(release, List.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "schema-15, sdk.jar",
    "schema-30, sdk.jar",
    "schema-30, layers.jar",
    "schema-30, client.jar",
    "schema-39, sdk.jar",
    "schema-39, layers.jar",
    "schema-39, client.jar",
    "schema-55, sdk.jar",
    "schema-55, layers.jar",
    "schema-55, client.jar",
    "schema-71, sdk.jar",
    "schema-71, layers.jar",
    "schema-71, client.jar"
  })
  void thePublicAndProtectedApiHasNoBreakingChanges(String release, String jar) throws IOException {
    File builtJar = BuildOutput.libraryFile("justonce-" + jar).toFile();
    LibraryApi.writeSignatures(builtJar, Promises.outputFile(jar));

    assertThat(LibraryApi.breakingChanges(Promises.releasedFile(release, jar), builtJar)).isEmpty();
  }
}
