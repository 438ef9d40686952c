package org.justonce.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportTest {

  @ParameterizedTest
  @CsvSource({
    "EFFECT, API, true",
    "API, EFFECT, true",
    "EFFECT, EFFECT, false",
    "API, API, false",
    "EFFECT, DOMAIN, false"
  })
  void aStepIsRightOnlyWithOneEffectAndTheExpectedLayer(Fate first, Fate second, boolean isRight) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    Report report = new Report(new PrintStream(printed, true, UTF_8));
    report.step("W-1", "order, retried", List.of(first, second), Fate.EFFECT, Fate.API);

    assertThat(report.close(List.of(Books.Figure.count("orders", 1, 1)))).isEqualTo(isRight);
    assertThat(printed.toString(UTF_8).contains("WRONG")).isNotEqualTo(isRight);
  }
}
