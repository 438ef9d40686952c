package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code mvnw} rejects an older JDK before it compiles or downloads anything. */
class MavenWrapperTest {

  @TempDir private Path jdk;

  @ParameterizedTest
  @CsvSource({"1.8.0_462, verify", "17.0.16, liberty:run", "21, -Pshop", "24-ea, liberty:dev"})
  void anOlderJdkIsNamedBesideTheRequiredOne(String version, String argument)
      throws IOException, InterruptedException {
    Path bin = Files.createDirectory(jdk.resolve("bin"));
    for (String program : new String[] {"java", "javac"}) {
      Files.writeString(
              bin.resolve(program),
              """
              #!/bin/sh
              echo 'Picked up JAVA_TOOL_OPTIONS: -Xmx1g' >&2
              echo 'openjdk version "%s" 2025-07-15' >&2
              """
                  .formatted(version))
          .toFile()
          .setExecutable(true);
    }
    ProcessBuilder command = new ProcessBuilder("sh", "./mvnw", argument).redirectErrorStream(true);
    command.environment().put("JAVA_HOME", jdk.toString());

    Process mvnw = command.start();

    assertThat(mvnw.inputReader().readAllLines())
        .containsExactly(
            "Justonce needs JDK 25 or newer, but %s is version %s. Point JAVA_HOME to a JDK 25."
                .formatted(bin.resolve("java"), version));
    assertThat(mvnw.waitFor()).isEqualTo(1);
  }
}
