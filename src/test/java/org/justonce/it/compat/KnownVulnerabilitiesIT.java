package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.TestArchive;

/** The document about known vulnerabilities is about the libraries that are shipped. */
class KnownVulnerabilitiesIT {

  private static final Path DOCUMENT = Path.of("src/docs/known-vulnerabilities.md");
  private static final String LIST = "```";

  @Test
  void eachLibraryIsListedWithItsVersionAndNoOtherOne() throws IOException {
    String list = Files.readString(DOCUMENT).split(LIST)[1];
    Set<String> listed =
        Arrays.stream(list.split("[,\n]"))
            .map(String::strip)
            .filter(library -> !library.isEmpty())
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(listed).isEqualTo(shipped());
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
      return files.filter(file -> file.toString().endsWith(".jar")).toList();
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
