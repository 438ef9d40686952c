package org.justonce.it.operations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/** The table of operations by role. */
final class RoleTable {
  private static final Path FILE = Path.of("src/test/resources/roles.txt");

  private RoleTable() {}

  /** Fails for an operation that it lacks. */
  static Set<String> of(String operation) {
    try (Stream<String> lines = Files.lines(FILE)) {
      return lines
          .map(line -> line.split(" {2,}", 2))
          .filter(cells -> cells[0].equals(operation))
          .map(cells -> Set.of(cells[1].split(" ", -1)))
          .findFirst()
          .orElseThrow(() -> new AssertionError(FILE + " does not say who may use " + operation));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
