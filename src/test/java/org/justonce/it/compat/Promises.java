package org.justonce.it.compat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.justonce.fixture.UncheckedIo;

/**
 * The files that record the last release's API, names and metrics. Each test run writes the same
 * files for the current build, to be checked in when it is released.
 */
public final class Promises {

  private static final Path LAST_RELEASE = Path.of("src/test/resources/released/schema-84");
  private static final Path CURRENT_BUILD = Path.of("target/promises");

  private Promises() {}

  public static Path releasedFile(String name) {
    return LAST_RELEASE.resolve(name);
  }

  static List<String> releasedLines(String name) {
    return UncheckedIo.get(() -> Files.readAllLines(releasedFile(name)));
  }

  /** Returns the lines of the release's file that the current build lacks. */
  static List<String> missingLines(String name, Set<String> currentLines) {
    return releasedLines(name).stream().filter(line -> !currentLines.contains(line)).toList();
  }

  static void writeCurrent(String name, Iterable<String> lines) {
    UncheckedIo.run(() -> Files.write(Files.createDirectories(CURRENT_BUILD).resolve(name), lines));
  }
}
