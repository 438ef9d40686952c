package org.justonce.it.compat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.justonce.it.rig.UncheckedIo;

/**
 * The files that record each release's public interface: API, names, metrics and library
 * signatures. Each test run writes the same files for the current build, to be checked in when it
 * is released.
 */
final class Promises {

  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final Path CURRENT_BUILD = Path.of("target/promises");

  /** The {@code @MethodSource} that runs a test once for each release. */
  static final String RELEASES = "org.justonce.it.compat.Promises#releases";

  private Promises() {}

  /** Returns the folder of each release, which is named after its database schema version. */
  static List<String> releases() {
    return List.of("schema-15", "schema-30", "schema-39", "schema-55", "schema-71");
  }

  static File releasedFile(String release, String name) {
    return RELEASED.resolve(release).resolve(name).toFile();
  }

  static List<String> releasedLines(String release, String name) {
    return UncheckedIo.get(() -> Files.readAllLines(releasedFile(release, name).toPath()));
  }

  /** Returns the lines of a release's file that the current build no longer has. */
  static List<String> missingLines(String release, String name, Set<String> currentLines) {
    return releasedLines(release, name).stream()
        .filter(line -> !currentLines.contains(line))
        .toList();
  }

  /** Returns the path at which the current build's version of a file is written. */
  static Path outputFile(String name) {
    return UncheckedIo.get(() -> Files.createDirectories(CURRENT_BUILD).resolve(name));
  }

  static void writeCurrent(String name, Iterable<String> lines) {
    UncheckedIo.run(() -> Files.write(outputFile(name), lines));
  }
}
