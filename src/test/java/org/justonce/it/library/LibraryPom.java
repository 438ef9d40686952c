package org.justonce.it.library;

import java.io.File;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.fixture.UncheckedIo;
import org.justonce.it.rig.BuildOutput;

/** The Maven pom of a library that this project publishes, such as {@code justonce-client}. */
record LibraryPom(String text) {

  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "(?s)<dependency>.*?<artifactId>(.*?)</artifactId>\\s*<version>(.*?)</version>.*?<scope>(.*?)</scope>");

  static LibraryPom of(String artifact) {
    return UncheckedIo.get(
        () -> new LibraryPom(Files.readString(BuildOutput.libraryFile(artifact + ".pom"))));
  }

  /** Returns the jars that the pom brings into an application, taken from the test class path. */
  List<File> dependencies() {
    return DEPENDENCY
        .matcher(text)
        .results()
        .filter(match -> !match.group(3).equals("provided"))
        .map(match -> findOnClassPath(match.group(1) + "-" + match.group(2) + ".jar"))
        .toList();
  }

  private static File findOnClassPath(String name) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(File::new)
        .filter(jar -> jar.getName().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " is not on the tests' class path"));
  }
}
