package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Maven;
import org.justonce.it.rig.OwnServers;

/** Runs {@code mvn deploy} on a copy of the sources, and checks the published artifacts. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class PublishedLibrariesIT {

  private static final String PROJECT_URL = "https://example.org/justonce";

  @TempDir private static Path folder;

  @BeforeAll
  static void deploy() throws IOException {
    Path copy = folder.resolve("copy");
    Maven.copyProject(copy, "LICENSE", "liberty", "sql", "src");
    Path log = folder.resolve("maven.log");

    int status =
        Maven.run(
            Maven.command(
                copy,
                log,
                "deploy",
                "-DskipTests",
                "-Drelease.url=" + PROJECT_URL,
                "-DaltDeploymentRepository=folder::" + folder.resolve("repository").toUri(),
                // keep the developer's local Maven repository untouched
                "-Dmaven.install.skip"));

    assertThat(status).as(Files.readString(log)).isZero();
  }

  private static Path published(String artifact, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("repository/org/justonce/" + artifact))) {
      return files
          .filter(file -> file.getFileName().toString().matches(artifact + "-[0-9.]+" + suffix))
          .findFirst()
          .orElseThrow(() -> new AssertionError(artifact + " has no " + suffix));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"justonce-layers", "justonce-client"})
  void aLibraryHasAllThatMavenCentralDemandsButSignatures(String artifact) throws IOException {
    for (String suffix : List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar")) {
      for (String checksum : List.of("", ".md5", ".sha1")) {
        assertThat(published(artifact, suffix + checksum)).isNotEmptyFile();
      }
    }
    assertThat(published(artifact, ".pom"))
        .content()
        .contains(
            "<name>", "<description>", "<license>", "<developer>", "<url>" + PROJECT_URL + "</url>")
        .contains("<connection>scm:git:" + PROJECT_URL + "</connection>")
        .doesNotContain("${");
  }

  @Test
  void theJavadocOverviewListsTheSupportedTypesAndNoOtherHasAPage() throws IOException {
    Set<String> documented = new TreeSet<>();
    String overview;
    try (FileSystem javadoc =
            FileSystems.newFileSystem(published("justonce-layers", "-javadoc.jar"));
        Stream<Path> files = Files.walk(javadoc.getPath("org"))) {
      overview = Files.readString(javadoc.getPath("index.html"));
      for (Path page : files.filter(file -> file.toString().matches(".*/[A-Z].*html")).toList()) {
        documented.add(page.getFileName().toString().replaceFirst("\\..*", ""));
      }
    }

    assertThat(documented)
        .contains("Idempotent", "IdempotentReceiver", "Outbox")
        .hasSizeLessThan(45)
        .containsExactlyInAnyOrderElementsOf(
            Pattern.compile("/([A-Z]\\w+)\\.html\" title")
                .matcher(overview)
                .results()
                .map(link -> link.group(1))
                .toList());
  }
}
