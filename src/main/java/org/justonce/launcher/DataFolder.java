package org.justonce.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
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

  /** What a node keeps. The folder may hold more, such as a volume's {@code lost+found}. */
  private static final List<String> WRITTEN =
      List.of("derby", "broker", "logs", "lock", "database-kind", STAMP);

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
   * @throws StartFailure when another node has it
   */
  static DataFolder open(Settings settings) throws IOException, StartFailure {
    Path root = settings.dataFolder();
    if (!Files.isDirectory(root)) {
      Files.createDirectories(root);
      closeToOthers(root);
    }
    DataFolder folder = new DataFolder(root, settings.databaseKind());
    if (folder.lock.tryLock() == null) {
      folder.close();
      throw new StartFailure(
          "JUSTONCE_DATA_DIR is '" + root + "', but another Justonce runs in that folder");
    }
    return folder;
  }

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
    for (Path file : ownConfiguration(root)) {
      brokenXml(file).ifPresent(faults::add);
    }
    return faults;
  }

  /** A forgotten variable would open an empty database, in which every key is new. */
  private static Optional<String> otherDatabase(Settings settings) throws IOException {
    String kind = settings.databaseKind();
    return read(kindFile(settings.dataFolder()))
        .filter(before -> !before.equals(kind) && settings.get("db.kind").isEmpty())
        .map(
            before ->
                ("the JUSTONCE_DB settings choose %1$s, but '%2$s' was last used with %3$s. Set them as"
                        + " before, or set JUSTONCE_DB_KIND=%1$s to go on without the orders in %3$s")
                    .formatted(kind, settings.dataFolder(), before));
  }

  private static Optional<String> foreignServer(Path root) {
    return Files.exists(root.resolve(UNPACKED)) && !Files.exists(root.resolve(STAMP))
        ? Optional.of(
            "JUSTONCE_DATA_DIR is '"
                + root
                + "', but must have no folder wlp that another has made")
        : Optional.empty();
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
   * @throws StartFailure when something else stands in its place
   */
  void unpack(Path jar) throws IOException, StartFailure {
    Path stamp = root.resolve(STAMP);
    Optional<String> foreign = foreignServer(root);
    if (foreign.isPresent()) {
      throw StartFailure.ofSettings(List.of(foreign.get()));
    }
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      String content = contentOf(zip);
      if (!Files.exists(keystorePasswordFile()) || !read(stamp).equals(Optional.of(content))) {
        Files.writeString(stamp, "");
        delete(liberty());
        closeToOthers(Files.createDirectory(liberty()));
        extract(zip);
        Files.writeString(keystorePasswordFile(), UUID.randomUUID().toString());
        Files.writeString(stamp, content);
      }
    }
    closeToOthers(liberty());
    copyOwnConfiguration();
  }

  /** Open Liberty writes the passwords of its configuration into its work area. */
  private static void closeToOthers(Path folder) throws IOException {
    if (Files.getFileStore(folder).supportsFileAttributeView("posix")) {
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }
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

  private void copyOwnConfiguration() throws IOException {
    Path overrides = server().resolve("configDropins/overrides");
    delete(overrides);
    Files.createDirectories(overrides);
    Files.createDirectories(root.resolve("config"));
    for (Path file : ownConfiguration(root)) {
      Files.copy(file, overrides.resolve(file.getFileName()));
    }
  }

  private static List<Path> ownConfiguration(Path root) throws IOException {
    if (!Files.isDirectory(root.resolve("config"))) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(root.resolve("config"))) {
      return files.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    }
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
