package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.TestArchive;

/** The software bill of materials in the server jar. */
@Tag("landing")
@Tag("not-per-server")
class SbomIT {

  @Test
  void itHasEachShippedLibraryWithItsVersionAndNoneOfTheTests() throws IOException {
    try (JarFile jar = new JarFile(BuildOutput.serverJar().toFile());
        JsonReader sbom =
            Json.createReader(
                jar.getInputStream(jar.getEntry("META-INF/sbom/justonce.cdx.json")))) {
      assertThat(sbom.readObject().getJsonArray("components").getValuesAs(JsonObject.class))
          .map(
              part ->
                  part.getString("name")
                      + " "
                      + part.getString("version")
                      + part.getString("purl")
                          .replaceFirst(".*classifier=([^&]+).*|.*", "-$1")
                          .replaceFirst("-$", ""))
          .containsAll(shipped())
          .anyMatch(name -> name.startsWith("openliberty-runtime "))
          .noneMatch(name -> name.startsWith("junit"));
    }
  }

  private static Set<String> shipped() throws IOException {
    Set<String> shipped = new TreeSet<>();
    try (JarFile archive = new JarFile(TestArchive.product().toFile())) {
      archive.stream()
          .map(entry -> Path.of(entry.getName()))
          .filter(path -> path.startsWith("WEB-INF/lib") && path.toString().endsWith(".jar"))
          .forEach(jar -> shipped.add(nameAndVersion(jar)));
    }
    List<Path> known =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(Files::isRegularFile)
            .toList();
    for (Path jar : besideTheServer()) {
      shipped.add(nameAndVersion(original(jar, known)));
    }
    return shipped;
  }

  private static List<Path> besideTheServer() throws IOException {
    try (Stream<Path> files = Files.walk(ServerFolder.template().resolve("lib"))) {
      return files
          .filter(file -> file.toString().endsWith(".jar"))
          .filter(file -> !file.endsWith("postgresql-sockets.jar")) // Justonce's own code
          .toList();
    }
  }

  /** The names of the copies say nothing of their versions. */
  private static Path original(Path copy, List<Path> known) throws IOException {
    for (Path jar : known) {
      if (Files.size(jar) == Files.size(copy) && Files.mismatch(jar, copy) < 0) {
        return jar;
      }
    }
    throw new AssertionError(copy + " is of no version that the build knows");
  }

  private static String nameAndVersion(Path jar) {
    return jar.getFileName().toString().replaceFirst("-(?=[0-9])", " ").replace(".jar", "");
  }
}
