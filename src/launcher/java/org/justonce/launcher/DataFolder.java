package org.justonce.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The one folder that a node writes to, locked against a second node. Of all in it, only {@code
 * wlp} is ever deleted: the unpacked server.
 */
final class DataFolder implements AutoCloseable {

  static final String SERVER = "justonce";
  static final String UNPACKED = "wlp";

  /** Marks the unpacked server as ours, and says of which jar it is once it is whole. */
  static final String STAMP = "unpacked-from";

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

  static Path kindFile(Path root) {
    return root.resolve("database-kind");
  }

  static Optional<String> read(Path file) throws IOException {
    return Files.exists(file)
        ? Optional.of(Files.readString(file).strip()).filter(text -> !text.isEmpty())
        : Optional.empty();
  }

  /** Whether no server has started here yet. */
  boolean isNew() {
    return !Files.exists(kindFile(root));
  }

  /** Takes the embedded stores, once they are there, from accounts outside their group. */
  void closeStores() throws IOException {
    for (Path store : List.of(root.resolve("derby"), root.resolve("broker"))) {
      if (Files.exists(store)
          && Files.getFileStore(store).supportsFileAttributeView("posix")
          && Files.getOwner(store).equals(Files.getOwner(liberty()))) {
        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(store));
        Files.setPosixFilePermissions(
            store, PosixFilePermissions.fromString(mode.substring(0, 6) + "---"));
      }
    }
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
    Optional<String> foreign = DataFolderCheck.foreignServer(root);
    if (foreign.isPresent()) {
      throw StartFailure.ofSettings(List.of(foreign.get()));
    }
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      String content = contentOf(zip);
      if (!Files.exists(keystorePasswordFile()) || !read(stamp).equals(Optional.of(content))) {
        Files.writeString(stamp, "");
        delete(liberty());
        closeToOthers(Files.createDirectory(liberty()));
        extract(jar, UNPACKED + "/.*", root);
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

  private void copyOwnConfiguration() throws IOException {
    Path overrides = server().resolve("configDropins/overrides");
    delete(overrides);
    Files.createDirectories(overrides);
    Files.createDirectories(root.resolve("config"));
    for (Path file : ownConfiguration(root)) {
      Files.copy(file, overrides.resolve(file.getFileName()));
    }
  }

  static List<Path> ownConfiguration(Path root) throws IOException {
    if (!Files.isDirectory(root.resolve("config"))) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(root.resolve("config"))) {
      return files.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    }
  }

  /** Unpacks the files whose names match. */
  static List<Path> extract(Path archive, String names, Path folder) throws IOException {
    List<Path> files = new ArrayList<>();
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        Path file = folder.resolve(entry.getName()).normalize();
        if (entry.getName().matches(names) && file.startsWith(folder) && !entry.isDirectory()) {
          Files.createDirectories(file.getParent());
          try (InputStream in = zip.getInputStream(entry)) {
            Files.copy(in, file);
          }
          files.add(file);
        }
      }
    }
    return files;
  }

  static void delete(Path folder) throws IOException {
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
