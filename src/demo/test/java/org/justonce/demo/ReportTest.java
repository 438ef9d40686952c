package org.justonce.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the demo's report. API and DOMAIN name the check that stopped a duplicate request. */
class ReportTest {

  @ParameterizedTest
  @CsvSource({
    "EFFECT, API, true",
    "API, EFFECT, true",
    "EFFECT, EFFECT, false",
    "API, API, false",
    "EFFECT, DOMAIN, false"
  })
  void aStepPassesOnlyWithOneEffectAndTheExpectedDeduplicationLayer(
      Disposition first, Disposition second, boolean passes) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Report report = new Report(new PrintStream(output, true, UTF_8));
    report.printStep(
        "W-1", "order, retried", List.of(first, second), Disposition.EFFECT, Disposition.API);

    assertThat(report.printSummary(List.of(ExpectedTotals.Total.count("orders", 1, 1))))
        .isEqualTo(passes);
    assertThat(output.toString(UTF_8).contains("WRONG")).isNotEqualTo(passes);
  }
}
