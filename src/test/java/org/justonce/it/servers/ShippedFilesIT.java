package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.TestBed;

/** Tests that the tests' servers have the files of {@code liberty/}, and no others. */
@OnLibertyOnly("its files")
class ShippedFilesIT {

  @Test
  void theSharedServerRunsTheShippedFiles(TestBed bed) throws IOException {
    String name = bed.onPostgres().server().setup().name();
    Path server = ServerFolder.ofTests().resolve(name).resolve("usr/servers").resolve(name);
    List<Path> shipped = xmlFiles(Path.of("liberty"));

    assertThat(xmlFiles(server)).isEqualTo(shipped);
    for (Path file : shipped) {
      assertThat(server.resolve(file)).hasSameTextualContentAs(Path.of("liberty").resolve(file));
    }
    assertThat(Files.readAllLines(server.resolve("jvm.options")))
        .containsAll(
            Files.readAllLines(Path.of("liberty/jvm.options")).stream()
                .filter(option -> !option.startsWith("-Xmx"))
                .toList());
  }

  private static List<Path> xmlFiles(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .map(folder::relativize)
          .filter(file -> file.toString().endsWith(".xml") && !file.startsWith("artemis-rar"))
          .sorted()
          .toList();
    }
  }
}
