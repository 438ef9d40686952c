package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that no new file escapes Error Prone because it has the name of an exempt file. */
class LintExemptionsTest {

  private static final String PREFIX = ".*/java/org/(";
  private static final String SUFFIX = ").java";

  @Test
  void eachExemptionNamesOneExistingFileWithItsPackage() throws IOException {
    String pattern = XmlFile.read("pom.xml").only("error-prone.exempt").getTextContent();
    assertThat(pattern).startsWith(PREFIX).endsWith(SUFFIX);
    String names = pattern.substring(PREFIX.length(), pattern.length() - SUFFIX.length());

    try (Stream<Path> folders = Files.list(Path.of("src"))) {
      List<Path> roots =
          folders
              .flatMap(
                  folder -> Stream.of(folder.resolve("java/org"), folder.resolve("test/java/org")))
              .toList();
      assertThat(names.split("\\|", -1))
          .allSatisfy(
              name ->
                  assertThat(roots)
                      .as("the source folders that have %s", name)
                      .filteredOn(root -> Files.exists(root.resolve(name + ".java")))
                      .hasSize(1));
    }
  }
}
