package org.justonce.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each example in client.md is taken from the tested sample shop's source code. */
class ClientDocumentationTest {

  private static final Pattern EXAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

  @Test
  void everyExampleIsCodeOfTheShop() throws IOException {
    StringBuilder shopSource = new StringBuilder();
    try (Stream<Path> files = Files.list(Path.of("src/test/java/org/example/shop"))) {
      for (Path file : files.toList()) {
        shopSource.append(oneLine(Files.readString(file)));
      }
    }
    assertThat(EXAMPLE.matcher(Files.readString(Path.of("src/docs/reuse/client.md"))).results())
        .hasSizeGreaterThan(4)
        .allSatisfy(example -> assertThat(shopSource).contains(oneLine(example.group(1))));
  }

  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }
}
