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

/** Finds problems in the data folder that prevent a start, as error messages. Writes nothing. */
final class DataFolderCheck {

  /** The entries that a node writes. Others, such as a volume's {@code lost+found}, are ignored. */
  private static final List<String> WRITTEN_ENTRIES =
      List.of("derby", "broker", "logs", "lock", "database-kind", DataFolder.STAMP_FILE);

  private DataFolderCheck() {}

  /** Returns an error if the current user cannot write to the folder. */
  static Optional<String> accessError(Settings settings) {
    return accessError(settings, Files::isWritable);
  }

  /** Takes the permission check as a parameter, for tests. */
  static Optional<String> accessError(Settings settings, Predicate<Path> isWritable) {
    Path root = settings.dataFolder();
    Path existingAncestor = root;
    while (!Files.exists(existingAncestor) && existingAncestor.getParent() != null) {
      existingAncestor = existingAncestor.getParent();
    }
    if (!Files.isDirectory(existingAncestor)) {
      return Optional.of(notWritableMessage(settings, existingAncestor + " is no folder"));
    }
    try {
      Optional<Path> unwritablePath =
          isWritable.test(existingAncestor)
              ? firstUnwritablePath(root, isWritable)
              : Optional.of(existingAncestor);
      return unwritablePath.map(path -> notWritableMessage(settings, "no permission for " + path));
    } catch (IOException e) {
      return Optional.of(notWritableMessage(settings, e.toString()));
    }
  }

  /** Finds an unwritable file, which a start or a restore by another user can leave behind. */
  private static Optional<Path> firstUnwritablePath(Path root, Predicate<Path> isWritable)
      throws IOException {
    for (Path entry : WRITTEN_ENTRIES.stream().map(root::resolve).filter(Files::exists).toList()) {
      // Old log files may belong to the user who rotated them.
      try (Stream<Path> paths = Files.walk(entry, entry.endsWith("logs") ? 0 : Integer.MAX_VALUE)) {
        Optional<Path> unwritablePath =
            paths.filter(path -> !isWritable.test(path) && Files.exists(path)).findFirst();
        if (unwritablePath.isPresent()) {
          return unwritablePath;
        }
      } catch (UncheckedIOException e) {
        // A node that runs in this folder may delete a file during the walk.
        if (!(e.getCause() instanceof NoSuchFileException)) {
          throw e.getCause();
        }
      }
    }
    return Optional.empty();
  }

  static String notWritableMessage(Settings settings, String reason) {
    return "JUSTONCE_DATA_DIR is '%s', but must be a folder that this account can write to (%s)"
        .formatted(settings.dataFolder(), reason);
  }

  /** Reports a Derby/PostgreSQL switch, a separately installed Open Liberty, and malformed XML. */
  static List<String> errors(Settings settings) throws IOException {
    Path root = settings.dataFolder();
    List<String> errors = new ArrayList<>();
    changedDatabaseError(settings).ifPresent(errors::add);
    foreignLibertyError(root).ifPresent(errors::add);
    for (Path file : DataFolder.operatorConfiguration(root)) {
      malformedXmlError(file).ifPresent(errors::add);
    }
    return errors;
  }

  /** Detects an accidental change of database kind, which would lose all idempotency keys. */
  private static Optional<String> changedDatabaseError(Settings settings) throws IOException {
    String kind = settings.databaseKind();
    return DataFolder.readIfPresent(DataFolder.databaseKindFile(settings.dataFolder()))
        .filter(previousKind -> !previousKind.equals(kind) && settings.get("db.kind").isEmpty())
        .map(
            previousKind ->
                ("the JUSTONCE_DB settings choose %1$s, but '%2$s' was last used with %3$s. Set them as"
                        + " before, or set JUSTONCE_DB_KIND=%1$s to go on without the orders in %3$s")
                    .formatted(kind, settings.dataFolder(), previousKind));
  }

  static Optional<String> foreignLibertyError(Path root) {
    return Files.exists(root.resolve(DataFolder.LIBERTY_FOLDER))
            && !Files.exists(root.resolve(DataFolder.STAMP_FILE))
        ? Optional.of(
            "JUSTONCE_DATA_DIR is '"
                + root
                + "', but must have no folder wlp that another has made")
        : Optional.empty();
  }

  /** Open Liberty would skip a configuration file that it cannot parse, and start anyway. */
  private static Optional<String> malformedXmlError(Path file) {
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
