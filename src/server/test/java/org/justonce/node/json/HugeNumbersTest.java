package org.justonce.node.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.text.StrictJson;

class HugeNumbersTest {

  static Stream<String> hugeNumbers() {
    return Stream.of(
        "1e999999999",
        "-1e999999999",
        "1e-999999999",
        "0e999999999",
        "1e9999999999999999999",
        "9".repeat(1_000),
        "9".repeat(2_000),
        "9".repeat(1_000_000),
        "0." + "9".repeat(1_000_000));
  }

  /** It may be read or rejected, but must not hang the thread or throw anything else. */
  @ParameterizedTest
  @MethodSource("hugeNumbers")
  @Timeout(value = 30, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aHugeNumberNeitherHangsNorFails(String number) {
    RequestDocument document;
    try {
      document = new RequestDocument(StrictJson.object("{\"a\":" + number + "}"));
    } catch (StrictJson.Malformed e) {
      assertThat(e).hasMessageContaining("body");
      return;
    }
    document.int64("a");
    assertThat(document.errors()).hasSize(1);
  }
}
