package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the results of an earlier release are recorded, and overridden by corrections. */
class RecordedResultsTest {

  @TempDir private Path folder;
  private RecordedResults results;

  @BeforeEach
  void recordTwoResults() {
    results = new RecordedResults(folder, "schema-1", "bank");
    results.record(Map.of("transfer", "70/100", "deposit", "201"));
  }

  @Test
  void aProgramIsRecordedOnlyOnce() {
    assertThatThrownBy(() -> results.record(Map.of("transfer", "70/130")))
        .hasCauseInstanceOf(FileAlreadyExistsException.class);
    assertThat(results.expected()).isEqualTo(Map.of("transfer", "70/100", "deposit", "201"));
  }

  @Test
  void anEditedRecordingIsRejected() throws IOException {
    Path recording = folder.resolve("schema-1/programs/bank.txt");
    Files.writeString(recording, Files.readString(recording).replace("70/100", "70/130"));

    assertThatThrownBy(results::expected).hasMessageContaining("was edited");
  }

  @Test
  void aCorrectionAppliesOnlyToTheReleaseThatItNames() throws IOException {
    writeCorrections(
        "# The credit was lost.\nschema-2: deposit => 200\nschema-1: transfer => 70/130");

    assertThat(results.expected()).isEqualTo(Map.of("transfer", "70/130", "deposit", "201"));
  }

  @Test
  void aCorrectionNeedsAReason() throws IOException {
    writeCorrections(
        "# The credit was lost.\nschema-1: transfer => 70/130\n\nschema-1: deposit => 200");

    assertThatThrownBy(results::expected).hasMessageContaining("what was wrong");
  }

  @Test
  void aCorrectionNeedsARecordedCase() throws IOException {
    writeCorrections("# The credit was lost.\nschema-1: refund => 200");

    assertThatThrownBy(results::expected).hasMessageContaining("changes a recorded result");
  }

  private void writeCorrections(String text) throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("corrections")).resolve("bank.txt"), text);
  }
}
