package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.RecordedResults;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/**
 * Tests that the setting {@code correlate-by} gives JMS replies the correlation ids of an earlier
 * release. The recordings "schema-39" and "schema-55" are those of versions 1.0.0 and 1.1.0.
 */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
@ExtendWith(TestBedExtension.class)
class CorrelationSettingIT {
  @ParameterizedTest
  @CsvSource({"schema-39, messageId", "schema-55, both"})
  void theSettingReproducesTheRecordedResultsOfARelease(
      String release, String correlateBy, TestBed bed, @TempDir Path folder) throws Exception {
    String recordingName = ReleasedSendersIT.RECORDING_NAME;
    Path recording = Path.of(release, "programs", recordingName + ".txt");
    Files.createDirectories(folder.resolve(recording).getParent());
    Files.copy(
        RecordedResults.of(release, recordingName).folder().resolve(recording),
        folder.resolve(recording));
    Map<String, String> recorded = new RecordedResults(folder, release, recordingName).expected();
    String name = "senders_" + release.replace('-', '_');
    ServerSetup setup = ServerSetup.postgres(name, bed.testArchive(), bed.postgres().create(name));
    try (AppServer server = bed.start(setup.with("justonce.messages.correlate-by", correlateBy))) {
      assertThat(ReleasedSendersIT.runSenders(server, release, recorded)).isEqualTo(recorded);
    }
  }
}
