package org.justonce.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** What in a data folder forbids a start. */
final class DataFolderCheck {

  /** What a node keeps. The folder may hold more, such as a volume's {@code lost+found}. */
  private static final List<String> WRITTEN =
      List.of("derby", "broker", "logs", "lock", "database-kind", DataFolder.STAMP);

  private DataFolderCheck() {}

  /** Why this account cannot use the folder, if so. Writes nothing. */
  static Optional<String> obstacle(Settings settings) {
    return obstacle(settings, Files::isWritable);
  }

  /** The same for an account that can write these paths. */
  static Optional<String> obstacle(Settings settings, Predicate<Path> isWritable) {
    Path root = settings.dataFolder();
    Path nearest = root;
    while (!Files.exists(nearest) && nearest.getParent() != null) {
      nearest = nearest.getParent();
    }
    if (!Files.isDirectory(nearest)) {
      return Optional.of(unusable(settings, nearest + " is no folder"));
    }
    try {
      Optional<Path> closed =
          isWritable.test(nearest) ? firstClosed(root, isWritable) : Optional.of(nearest);
      return closed.map(path -> unusable(settings, "no permission for " + path));
    } catch (IOException e) {
      return Optional.of(unusable(settings, e.toString()));
    }
  }

  /** As a start or a restore by another account leaves it. */
  private static Optional<Path> firstClosed(Path root, Predicate<Path> isWritable)
      throws IOException {
    for (Path part : WRITTEN.stream().map(root::resolve).filter(Files::exists).toList()) {
      // old logs may belong to whoever has rotated them
      try (Stream<Path> paths = Files.walk(part, part.endsWith("logs") ? 0 : Integer.MAX_VALUE)) {
        Optional<Path> closed =
            paths.filter(path -> !isWritable.test(path) && Files.exists(path)).findFirst();
        if (closed.isPresent()) {
          return closed;
        }
      } catch (UncheckedIOException e) {
        // a node that runs here may delete a file meanwhile
        if (!(e.getCause() instanceof NoSuchFileException)) {
          throw e.getCause();
        }
      }
    }
    return Optional.empty();
  }

  /** The sentence for a folder that cannot be read or written. */
  static String unusable(Settings settings, String reason) {
    return "JUSTONCE_DATA_DIR is '%s', but must be a folder that this account can write to (%s)"
        .formatted(settings.dataFolder(), reason);
  }

  /** All in the folder that forbids a start with these settings. Writes nothing. */
  static List<String> faults(Settings settings) throws IOException {
    Path root = settings.dataFolder();
    List<String> faults = new ArrayList<>();
    otherDatabase(settings).ifPresent(faults::add);
    foreignServer(root).ifPresent(faults::add);
    for (Path file : DataFolder.ownConfiguration(root)) {
      brokenXml(file).ifPresent(faults::add);
    }
    return faults;
  }

  /** A forgotten variable would open an empty database, in which every key is new. */
  private static Optional<String> otherDatabase(Settings settings) throws IOException {
    String kind = settings.databaseKind();
    return DataFolder.read(DataFolder.kindFile(settings.dataFolder()))
        .filter(before -> !before.equals(kind) && settings.get("db.kind").isEmpty())
        .map(
            before ->
                ("the JUSTONCE_DB settings choose %1$s, but '%2$s' was last used with %3$s. Set them as"
                        + " before, or set JUSTONCE_DB_KIND=%1$s to go on without the orders in %3$s")
                    .formatted(kind, settings.dataFolder(), before));
  }

  static Optional<String> foreignServer(Path root) {
    return Files.exists(root.resolve(DataFolder.UNPACKED))
            && !Files.exists(root.resolve(DataFolder.STAMP))
        ? Optional.of(
            "JUSTONCE_DATA_DIR is '"
                + root
                + "', but must have no folder wlp that another has made")
        : Optional.empty();
  }

  /** Open Liberty would start without a file that it cannot read. */
  private static Optional<String> brokenXml(Path file) {
    XMLInputFactory parsers = XMLInputFactory.newDefaultFactory();
    parsers.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    try (InputStream in = Files.newInputStream(file)) {
      XMLStreamReader xml = parsers.createXMLStreamReader(in);
      while (xml.hasNext()) {
        xml.next();
      }
      return Optional.empty();
    } catch (XMLStreamException e) {
      return Optional.of(file + " must be XML: " + e.getMessage());
    } catch (IOException e) {
      return Optional.of(file + " must be a file that this account can read");
    }
  }
}
