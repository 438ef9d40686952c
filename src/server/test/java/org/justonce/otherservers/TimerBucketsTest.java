package org.justonce.otherservers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parsing of the setting for the histogram buckets of timer metrics. */
class TimerBucketsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "order=5ms, 2s,1m,1h,7 | [PT0.005S, PT2S, PT1M, PT1H, PT0.007S]",
        "order=1s;ord*=2s;other=3s | [PT2S]",
        "*=1s;order= | []",
        "ord=1s;order | []",
        "order=soon,0,-1s,1s | [PT1S]"
      })
  void theLastEntryForATimerGivesItsBuckets(String setting, String buckets) {
    assertThat(List.of(new TimerBuckets(setting).boundsFor("order"))).hasToString(buckets);
  }
}
