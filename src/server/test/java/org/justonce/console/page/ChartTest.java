package org.justonce.console.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonReader;
import java.io.StringReader;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChartTest {

  private static final Duration STEP = Duration.ofSeconds(40);

  @Test
  void aMinuteChartEndsNowAndShowsItsPeak() {
    Chart chart = Chart.ofMinutes("x", STEP, List.of(0.0, 1200.0, 2.449));

    assertThat(chart.summary()).isEqualTo("Now 2.4, Peak 1,200");
    assertThat(chart.rows())
        .containsExactly(List.of("1:20", "0"), List.of("0:40", "1,200"), List.of("0:00", "2.4"));
  }

  @Test
  void aMissingValueIsAGapAndIsSummarizedAsUnknown() {
    Chart chart = Chart.ofMinutes("x", STEP, List.of(1.0, Double.NaN));

    assertThat(chart.summary()).isEqualTo("Now unknown, Peak 1");
    try (JsonReader json = JSON.createReader(new StringReader(chart.json()))) {
      assertThat(json.readObject().getValue("/data/datasets/0/data")).hasToString("[1.0,null]");
    }
    assertThat(Chart.ofMinutes("x", STEP, List.of(Double.NaN)).summary()).endsWith("Peak unknown");
  }

  @Test
  void onlyCompletedHoursAreComparedWithYesterday() {
    Chart chart =
        Chart.ofDays(
            "x",
            List.of(
                new Chart.Line("Today", List.of(1.0, 2.0, 4.0)),
                new Chart.Line("Yesterday", Collections.nCopies(24, 10.0))),
            true);

    assertThat(chart.summary()).isEqualTo("This hour 4, Today by 02:00 3, Yesterday by 02:00 20");
    assertThat(chart.rows())
        .hasSize(24)
        .contains(List.of("02:00", "4", "10"), List.of("03:00", "–", "10"));
  }

  @Test
  void inTheFirstHourNothingIsCompared() {
    assertThat(Chart.ofDays("x", List.of(new Chart.Line("Today", List.of(7.0))), true).summary())
        .isEqualTo("This hour 7");
  }
}
