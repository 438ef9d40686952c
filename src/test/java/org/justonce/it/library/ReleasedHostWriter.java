package org.justonce.it.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.example.bank.NeedlesslyAnnotated;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.it.rig.RecordedResults;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/**
 * Records the results of the example application {@code bank} with a released library, as the
 * baseline of {@link ReleasedHostContract}. Run this class by hand, once per release. A second run
 * records the cases that were added since.
 */
@ExtendWith(TestBedExtension.class)
class ReleasedHostWriter {

  @ParameterizedTest
  @EnumSource(names = {"LIBERTY", "WILDFLY"})
  void record(ServerKind kind, TestBed bed) throws IOException {
    String release = RecordedResults.releaseToRecord().orElseThrow();
    Path library = RecordedResults.releasedBuild().orElseThrow().resolve("justonce-layers.jar");
    WebArchive war = BankServer.archive(library.toFile(), "");
    if (release.equals("schema-55")) {
      // "schema-55" is version 1.1.0, which does not start with this class.
      war.deleteClass(NeedlesslyAnnotated.class);
    }
    BankClient bank = BankServer.start(bed, kind, war);

    Map<String, String> results = bank.runAllCases();
    RecordedResults recording = RecordedResults.of(release, BankServer.recordingName(kind));
    if (recording.exists()) {
      results.keySet().removeAll(recording.recorded().keySet());
      RecordedResults.of(release, BankServer.additionsName(kind)).record(results);
    } else {
      recording.record(results);
      if (kind == ServerKind.LIBERTY) {
        RecordedResults.of(release, "bank-records").record(idempotencyRecords(bank));
      }
    }
    bank.server().close();
  }

  /** Returns the stored idempotency records as JSON, for tests of retries after an upgrade. */
  private static Map<String, String> idempotencyRecords(BankClient bank) {
    Map<String, String> records = new TreeMap<>();
    for (String name : BankClient.FILTER_CASES) {
      bank.rows()
          .run(
              "SELECT row_to_json(r) FROM idempotency_record r WHERE idempotency_key = ?",
              BankClient.customerOf(name))
          .forEach(row -> records.put(name, row));
    }
    return records;
  }
}
