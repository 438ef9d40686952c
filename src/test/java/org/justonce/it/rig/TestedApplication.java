package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a server runs.
 *
 * @param war the archive
 * @param fileName what the server's configuration calls it
 * @param configuration files that take the place of the server's own; empty for none
 * @param guardedPath that asks whoever does not log in to do so
 */
public record TestedApplication(
    Path war, String fileName, List<Path> configuration, String guardedPath) {

  private static final String PRODUCT = "justonce.war";

  /** The product, or a test archive made of it. */
  static TestedApplication justonce(Path war) {
    return new TestedApplication(war, PRODUCT, List.of(), Api.ORDERS);
  }

  /** An application of its own, with all files of the folder. */
  public static TestedApplication configuredBy(
      Path folder, Path war, String fileName, String guardedPath) {
    try (Stream<Path> files = Files.list(folder)) {
      return new TestedApplication(war, fileName, files.toList(), guardedPath);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void deployTo(Path server) throws IOException {
    Files.copy(war, server.resolve("apps").resolve(fileName), StandardCopyOption.COPY_ATTRIBUTES);
    if (!fileName.equals(PRODUCT)) {
      // A host of the library has no such file.
      Files.delete(server.resolve("plugin-cfg.xml"));
    }
    for (Path file : configuration) {
      Files.copy(file, server.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
