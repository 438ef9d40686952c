package org.justonce.it.operations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/** Reads {@code roles.txt}, which lists the roles that may use each operation. */
final class RoleTable {
  private static final Path FILE = Path.of("src/test/resources/roles.txt");

  private RoleTable() {}

  /** Returns the roles that may use the operation, and fails if the operation is not listed. */
  static Set<String> allowedRoles(String operation) {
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
