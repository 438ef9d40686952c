package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The code that the page for users of the libraries shows is that of the applications of the tests.
 */
class SdkDocumentationTest {

  private static final Path PAGES = Path.of("src/docs/reuse");
  private static final Pattern SNIPPET =
      Pattern.compile("```(?:java|xml)\n(.*?)```", Pattern.DOTALL);

  private static final Pattern VERSION = Pattern.compile("<version>(.*?)</version>");

  private static final String DEPENDENCY = "<dependency>";

  @ParameterizedTest
  @ValueSource(strings = {"library.md", "../reference/library.md"})
  void everySnippetIsWhatTheApplicationOfTheTestsHas(String page) throws IOException {
    String application =
        text("src/test/java/org/example")
            + text("src/test/resources/tickets")
            + text("src/test/resources/notes")
            + text("src/test/resources/bookshop")
            + text("src/test/resources/stock");
    List<String> snippets = snippets(page);
    assertThat(snippets).hasSizeGreaterThan(5);
    assertThat(snippets)
        .filteredOn(snippet -> !snippet.startsWith(DEPENDENCY))
        .allSatisfy(snippet -> assertThat(application).contains(oneLine(snippet)));
  }

  @ParameterizedTest
  @CsvSource({"justonce-layers, library, library.md", "justonce-client, client, client.md"})
  void theDependencyIsWhatTheBuildMakes(String artifact, String module, String page)
      throws IOException {
    String version =
        VERSION.matcher(read(Path.of("pom.xml"))).results().findFirst().orElseThrow().group(1);
    assertThat(read(Path.of("src", module, "pom.xml")))
        .contains("</parent>\n  <artifactId>" + artifact + "</artifactId>");
    String coordinates =
        "<groupId>org.justonce</groupId> <artifactId>%s</artifactId> <version>%s</version>"
            .formatted(artifact, version);
    assertThat(snippets(page))
        .filteredOn(snippet -> snippet.startsWith(DEPENDENCY) && snippet.contains(artifact))
        .singleElement()
        .satisfies(
            dependency ->
                assertThat(oneLine(dependency.replaceAll("</?dependency>", "")))
                    .isEqualTo(coordinates));
  }

  private static List<String> snippets(String page) throws IOException {
    return SNIPPET
        .matcher(Files.readString(PAGES.resolve(page)))
        .results()
        .map(SdkDocumentationTest::body)
        .toList();
  }

  private static String body(MatchResult snippet) {
    return snippet.group(1);
  }

  private static String text(String folder) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(folder))) {
      return files
          .filter(Files::isRegularFile)
          .map(SdkDocumentationTest::read)
          .map(SdkDocumentationTest::oneLine)
          .collect(Collectors.joining("\n"));
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new AssertionError(file.toString(), e);
    }
  }

  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }
}
