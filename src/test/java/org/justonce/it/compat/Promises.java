package org.justonce.it.compat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * What the last release promised to the programs that use it. Each run also writes down what the
 * state promises that it tests, to be kept when that is released.
 */
final class Promises {

  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final Path TESTED = Path.of("target/promises");

  private Promises() {}

  static File released(String name) {
    return RELEASED.resolve(name).toFile();
  }

  /** The lines of a file of the last release. */
  static List<String> releasedLines(String name) {
    try {
      return Files.readAllLines(RELEASED.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The lines of that file that are not among those of the tested state. */
  static List<String> gone(String name, Set<String> tested) {
    return releasedLines(name).stream().filter(line -> !tested.contains(line)).toList();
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
