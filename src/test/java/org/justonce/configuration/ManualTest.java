package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.Manual;

/** Tests the links in and to the manual, and that its index is complete. */
class ManualTest {

  private static final Path README = Path.of("README.md");
  private static final Path ALERT_RULES = Path.of("src/docs/monitoring/prometheus-rules.yml");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern LOCAL_LINK = Pattern.compile("]\\((?!https?:)([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");
  private static final Pattern RUNBOOK = Pattern.compile("runbook: \"?([^\"\\s]+)");
  private static final Pattern PAGE_PATH = Pattern.compile("(src/docs/[\\w/-]+\\.md(?:#[\\w-]+)?)");

  @Test
  void everyLinkLeadsToAFileAndToAHeadingInIt() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : Manual.pages()) {
      broken.addAll(brokenLinksOf(page));
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void aMissingFileOrHeadingIsFound(@TempDir Path folder) throws IOException {
    Path page =
        Files.writeString(
            folder.resolve("page.md"),
            "# A shop's `key`\n[1](#a-shops-key) [2](page.md#keys) [3](gone.md)\n");

    assertThat(brokenLinksOf(page)).containsExactly(page + ": page.md#keys", page + ": gone.md");
  }

  @Test
  void theReadmeLinksToEveryPageExceptTheSingleDecisions() throws IOException {
    List<Path> indexed =
        matches(LOCAL_LINK, README).stream().map(link -> fileOf(README, link)).toList();

    assertThat(Manual.pages())
        .filteredOn(page -> !page.equals(README) && !page.toString().matches(".*adr.\\d{4}-.*"))
        .isSubsetOf(indexed);
  }

  @Test
  void everyAlertLinksToARunbookThatNamesIt() throws IOException {
    List<String> alerts = matches(ALERT, ALERT_RULES);
    List<String> runbooks = matches(RUNBOOK, ALERT_RULES);

    assertThat(runbooks).isNotEmpty().hasSameSizeAs(alerts);
    for (int i = 0; i < alerts.size(); i++) {
      assertThat(leadsSomewhere(README, runbooks.get(i))).as(runbooks.get(i)).isTrue();
      assertThat(fileOf(README, runbooks.get(i))).content().contains(alerts.get(i));
    }
  }

  @Test
  void everyPageThatASourceFileNamesExists() throws IOException {
    List<String> broken = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src"))) {
      for (Path file : files.filter(ManualTest::isCurrentSource).toList()) {
        for (String link : matches(PAGE_PATH, file)) {
          if (!leadsSomewhere(README, link)) {
            broken.add(file + ": " + link);
          }
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  private static boolean isCurrentSource(Path file) {
    return file.toString().matches(".*\\.(java|xhtml|html|ya?ml|conf|sh)")
        && !file.startsWith("src/test/resources");
  }

  private static List<String> brokenLinksOf(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : matches(LOCAL_LINK, page)) {
      if (!leadsSomewhere(page, link)) {
        broken.add(page + ": " + link);
      }
    }
    return broken;
  }

  private static boolean leadsSomewhere(Path page, String link) throws IOException {
    Path file = fileOf(page, link);
    if (!Files.exists(file)) {
      return false;
    }
    return !link.contains("#")
        || matches(HEADING, file).stream()
            .map(ManualTest::anchorOf)
            .anyMatch(link.substring(link.indexOf('#') + 1)::equals);
  }

  private static Path fileOf(Path page, String link) {
    String name = link.replaceFirst("#.*", "");
    return name.isEmpty() ? page : page.resolveSibling(name).normalize();
  }

  /** Follows GitHub's rule for the anchor of a heading. */
  private static String anchorOf(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
  }

  /** Returns the first group of each match outside of code blocks. */
  private static List<String> matches(Pattern pattern, Path file) throws IOException {
    String prose = CODE_BLOCK.matcher(Files.readString(file)).replaceAll("");
    return pattern.matcher(prose).results().map(match -> match.group(1)).toList();
  }
}
