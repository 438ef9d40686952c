package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that the manual shows the code with which {@link StockContract} receives objects. */
class ObjectMessageExampleTest {

  @Test
  void theManualShowsTheTestedListener() throws IOException {
    String example =
        Files.readString(Path.of("src/docs/reference/library.md"))
            .split("### Other kinds of message", -1)[1]
            .split("```(java)?", -1)[1];
    assertThat(Files.readString(Path.of("src/test/java/org/example/stock/jms/Scans.java")))
        .containsIgnoringWhitespaces(example);
  }
}
