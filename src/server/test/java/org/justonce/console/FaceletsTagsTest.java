package org.justonce.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that console pages use the shared Facelets tags, and that a sample page shows each. */
class FaceletsTagsTest {

  private static final Path WEBAPP = Path.of("src/server/webapp");

  @Test
  void theSamplePageUsesEveryTag() throws IOException {
    List<String> tags =
        Pattern.compile("<tag-name>(\\w+)")
            .matcher(Files.readString(WEBAPP.resolve("WEB-INF/console/parts.taglib.xml")))
            .results()
            .map(found -> "<j:" + found.group(1))
            .toList();

    assertThat(tags).isNotEmpty();
    assertThat(Path.of("src/test/resources/console/parts.xhtml")).content(UTF_8).contains(tags);
  }

  /** These operations return an Optional on Open Liberty, and a Boolean on WildFly and Payara. */
  @Test
  void noExpressionUsesAStreamOperationOnWhichTheServersDisagree() throws IOException {
    try (Stream<Path> files = Files.walk(WEBAPP)) {
      assertThat(files.filter(file -> file.toString().endsWith(".xhtml")))
          .isNotEmpty()
          .allSatisfy(
              page ->
                  assertThat(page)
                      .content(UTF_8)
                      .doesNotContain(".anyMatch(", ".allMatch(", ".noneMatch("));
    }
  }

  /** Payara's expressions unwrap an Optional, so they cannot call its methods. */
  @Test
  void noExpressionCallsAMethodOfOptional() throws IOException {
    assertThat(namesInPages("\\.(orElse\\w*|isPresent|get(?=\\(\\)))\\(")).isEmpty();
  }

  /**
   * On WildFly and Payara, a variable that is set while the view is built hides a loop variable of
   * the same name, also inside a tag or an included file.
   */
  @Test
  void noLoopVariableSharesItsNameWithABuildTimeVariable() throws IOException {
    List<String> buildTime =
        namesInPages("<(?:c:\\w+\\s[^>]*?\\bvar|ui:param\\s[^>]*?\\bname)=\"(\\w+)\"");
    List<String> loops = namesInPages("<(?!c:)\\w+:\\w+\\s[^>]*?\\bvar=\"(\\w+)\"");
    List<String> loopStatuses = namesInPages("<(?!c:)\\w+:\\w+\\s[^>]*?\\bvarStatus=\"(\\w+)\"");

    assertThat(buildTime)
        .isNotEmpty()
        .doesNotContainAnyElementsOf(loopStatuses)
        .doesNotContainAnyElementsOf(loops);
  }

  /**
   * When Payara shows a page again after a form's submission, it puts the content of a build-time
   * loop before all of the loop's siblings. Scripts would then run before the page exists.
   */
  @Test
  void noBuildTimeLoopHasSiblings() throws IOException {
    assertThat(namesInPages("(?<!<h:panelGroup>)<c:forEach var=\"(\\w+)\"")).isEmpty();
    assertThat(namesInPages("</c:(forEach)>(?!</h:panelGroup>)")).isEmpty();
  }

  private static List<String> namesInPages(String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(WEBAPP)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".xhtml")).toList()) {
        pattern.matcher(Files.readString(page)).results().forEach(each -> names.add(each.group(1)));
      }
    }
    return names;
  }

  @Test
  void noPageUsesARawTableFormOrInlineStyle() throws IOException {
    try (Stream<Path> pages = Files.list(WEBAPP.resolve("admin"))) {
      assertThat(pages)
          .isNotEmpty()
          .allSatisfy(
              page ->
                  assertThat(page)
                      .content(UTF_8)
                      .doesNotContain("<p:dataTable", "<table", "<form", " style="));
    }
  }
}
