package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Manual;

/** Tests that users get the version and the HTTP transport of Open Liberty that the tests run. */
class TestedLibertyTest {

  private static final Pattern LINKED_XML = Pattern.compile("]\\((?!https?:)([^)\\s]+\\.xml)\\)");
  private static final Pattern VERSION = Pattern.compile("\\b\\d\\d\\.0\\.0\\.\\d+");

  @Test
  void theInstallGuideNamesOnlyTheVersionOfThePom() throws IOException {
    String guide = Files.readString(Manual.page("run/install.md"));

    assertThat(VERSION.matcher(guide).results().map(MatchResult::group))
        .containsOnly(XmlFile.read("pom.xml").only("openliberty.version").getTextContent());
  }

  @Test
  void noPageRecommendsTheNewestOpenLiberty() throws IOException {
    for (Path page : Manual.pages()) {
      assertThat(page).content().doesNotContainPattern("(newest|latest)\\s+Open\\s+Liberty");
    }
  }

  /** An element without a port only adds to an endpoint that another file defines. */
  @Test
  void noEndpointThatIsShippedOrLinkedFromTheManualUsesNetty() throws IOException {
    List<XmlFile> files = new ArrayList<>(XmlFile.ofServer());
    files.add(XmlFile.read("src/launcher/resources/org/justonce/launcher/management.xml"));
    for (Path page : Manual.pages()) {
      LINKED_XML
          .matcher(Files.readString(page))
          .results()
          .forEach(link -> files.add(XmlFile.read(page.resolveSibling(link.group(1)).toString())));
    }

    assertThat(files.stream().flatMap(file -> file.attributes().stream()))
        .filteredOn(attribute -> attribute.name().equals("httpPort"))
        .hasSizeGreaterThan(3)
        .allSatisfy(
            port ->
                assertThat(port.element().getAttribute("useNettyTransport"))
                    .as("%s", port.file().path())
                    .isEqualTo("false"));
  }
}
