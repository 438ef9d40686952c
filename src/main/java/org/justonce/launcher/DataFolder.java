package org.justonce.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The one folder that a node writes to, locked against a second node. Of all in it, only {@code
 * wlp} is ever deleted: the unpacked server.
 */
final class DataFolder implements AutoCloseable {

  static final String SERVER = "justonce";
  private static final String UNPACKED = "wlp";

  /** Marks the unpacked server as ours, and says of which jar it is once it is whole. */
  private static final String STAMP = "unpacked-from";

  private final Path root;
  private final String databaseKind;
  private final FileChannel lock;

  private DataFolder(Path root, String databaseKind) throws IOException {
    this.root = root;
    this.databaseKind = databaseKind;
    this.lock =
        FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  /**
   * Locks the folder; a new one is made for its owner alone.
   *
   * @throws StartFailure when another node has it, or it was used with another kind of database and
   *     no setting asks for the change
   */
  static DataFolder open(Settings settings) throws IOException, StartFailure {
    Path root = settings.dataFolder();
    if (!Files.isDirectory(root)) {
      Files.createDirectories(root);
      if (Files.getFileStore(root).supportsFileAttributeView("posix")) {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
      }
    }
    requireSameDatabase(settings);
    DataFolder folder = new DataFolder(root, settings.databaseKind());
    if (folder.lock.tryLock() == null) {
      folder.close();
      throw new StartFailure(
          "JUSTONCE_DATA_DIR is '" + root + "', but another Justonce runs in that folder");
    }
    return folder;
  }

  /** A forgotten variable would open an empty database, in which every key is new. */
  private static void requireSameDatabase(Settings settings) throws IOException, StartFailure {
    String kind = settings.databaseKind();
    Optional<String> other =
        read(kindFile(settings.dataFolder())).filter(before -> !before.equals(kind));
    if (other.isPresent() && settings.get("db.kind").isEmpty()) {
      throw StartFailure.ofSettings(
          List.of(
              ("the JUSTONCE_DB settings choose %1$s, but '%2$s' was last used with %3$s. Set them as"
                      + " before, or set JUSTONCE_DB_KIND=%1$s to go on without the orders in %3$s")
                  .formatted(kind, settings.dataFolder(), other.get())));
    }
  }

  private static Path kindFile(Path root) {
    return root.resolve("database-kind");
  }

  private static Optional<String> read(Path file) throws IOException {
    return Files.exists(file)
        ? Optional.of(Files.readString(file).strip()).filter(text -> !text.isEmpty())
        : Optional.empty();
  }

  /** Whether no server has started here yet. */
  boolean isNew() {
    return !Files.exists(kindFile(root));
  }

  /** Remembers with which kind of database a server has started. */
  void noteDatabase() throws IOException {
    Files.writeString(kindFile(root), databaseKind);
  }

  /**
   * Unpacks the server unless that of this jar is there, and gives it the operator's own files.
   *
   * @throws StartFailure when something else stands in its place, or one of these files is broken
   */
  void unpack(Path jar) throws IOException, StartFailure {
    Path stamp = root.resolve(STAMP);
    if (Files.exists(liberty()) && !Files.exists(stamp)) {
      throw StartFailure.ofSettings(
          List.of(
              "JUSTONCE_DATA_DIR is '"
                  + root
                  + "', but must have no folder wlp that another has made"));
    }
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      String content = contentOf(zip);
      if (!Files.exists(keystorePasswordFile()) || !read(stamp).equals(Optional.of(content))) {
        Files.writeString(stamp, "");
        delete(liberty());
        extract(zip);
        Files.writeString(keystorePasswordFile(), UUID.randomUUID().toString());
        Files.writeString(stamp, content);
      }
    }
    copyOwnConfiguration();
  }

  private static String contentOf(ZipFile zip) {
    String entries =
        zip.stream()
            .map(entry -> entry.getName() + " " + entry.getCrc())
            .collect(Collectors.joining("\n"));
    return UUID.nameUUIDFromBytes(entries.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private void extract(ZipFile zip) throws IOException {
    for (ZipEntry entry : Collections.list(zip.entries())) {
      Path file = root.resolve(entry.getName()).normalize();
      if (file.startsWith(liberty()) && !entry.isDirectory()) {
        Files.createDirectories(file.getParent());
        try (InputStream in = zip.getInputStream(entry)) {
          Files.copy(in, file);
        }
      }
    }
  }

  private void copyOwnConfiguration() throws IOException, StartFailure {
    Path overrides = server().resolve("configDropins/overrides");
    delete(overrides);
    Files.createDirectories(overrides);
    try (Stream<Path> files = Files.list(Files.createDirectories(root.resolve("config")))) {
      for (Path file : files.filter(one -> one.toString().endsWith(".xml")).toList()) {
        requireXml(file);
        Files.copy(file, overrides.resolve(file.getFileName()));
      }
    }
  }

  /** Open Liberty would start without a file that it cannot read. */
  private static void requireXml(Path file) throws IOException, StartFailure {
    XMLInputFactory parsers = XMLInputFactory.newDefaultFactory();
    parsers.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    try (InputStream in = Files.newInputStream(file)) {
      XMLStreamReader xml = parsers.createXMLStreamReader(in);
      while (xml.hasNext()) {
        xml.next();
      }
    } catch (XMLStreamException e) {
      throw StartFailure.ofSettings(List.of(file + " must be XML: " + e.getMessage()));
    }
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> paths = Files.walk(folder)) {
        for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }

  /** Of the keys that Open Liberty makes for itself. */
  String keystorePassword() throws IOException {
    return Files.readString(keystorePasswordFile());
  }

  private Path keystorePasswordFile() {
    return liberty().resolve("keystore-password");
  }

  Path liberty() {
    return root.resolve(UNPACKED);
  }

  Path server() {
    return liberty().resolve("usr/servers").resolve(SERVER);
  }

  Path logs() {
    return root.resolve("logs");
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
