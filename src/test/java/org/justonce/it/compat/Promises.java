package org.justonce.it.compat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * What the releases promised to the programs that use them. Each run also writes down what the
 * state promises that it tests, to be kept when that is released.
 */
final class Promises {

  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final Path TESTED = Path.of("target/promises");

  /** For {@code @MethodSource}. */
  static final String RELEASES = "org.justonce.it.compat.Promises#releases";

  private Promises() {}

  /** The names of their folders. */
  static List<String> releases() {
    return List.of("schema-15", "schema-30", "schema-39", "schema-55");
  }

  static File released(String release, String name) {
    return RELEASED.resolve(release).resolve(name).toFile();
  }

  /** The lines of a file of a release. */
  static List<String> releasedLines(String release, String name) {
    try {
      return Files.readAllLines(released(release, name).toPath());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The lines of that file that are not among those of the tested state. */
  static List<String> gone(String release, String name, Set<String> tested) {
    return releasedLines(release, name).stream().filter(line -> !tested.contains(line)).toList();
  }

  /** Where a file of the tested state is written. */
  static Path tested(String name) {
    try {
      return Files.createDirectories(TESTED).resolve(name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void write(String name, Iterable<String> lines) {
    try {
      Files.write(tested(name), lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
