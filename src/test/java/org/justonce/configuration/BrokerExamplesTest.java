package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Keeps the manual's two complete {@code broker.xml} files from drifting apart. */
class BrokerExamplesTest {

  @Test
  void aPairHasEverySettingOfASingleBroker() throws IOException {
    assertThat(commonPart("pair/broker.xml")).isEqualTo(commonPart("broker.xml"));
  }

  private static String commonPart(String example) throws IOException {
    String file = Files.readString(Path.of("src/docs/examples", example));
    return file.substring(file.indexOf("<name>justonce</name>"));
  }
}
