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
 * The folder for a node's data and logs, locked against use by a second node. The launcher deletes
 * nothing in it except {@code wlp}, the unpacked Open Liberty.
 */
final class DataFolder implements AutoCloseable {

  static final String SERVER_NAME = "justonce";
  static final String LIBERTY_FOLDER = "wlp";

  /** Marks {@code wlp} as created by the launcher, and holds the unpacked jar's checksum. */
  static final String STAMP_FILE = "unpacked-from";

  private final Path root;
  private final String databaseKind;
  private final FileChannel lock;

  private DataFolder(Path root, String databaseKind) throws IOException {
    this.root = root;
    this.databaseKind = databaseKind;
    this.lock =
        FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  /** Locks the folder, which is created owner-only if missing. Fails if another node has it. */
  static DataFolder open(Settings settings) throws IOException, StartFailure {
    Path root = settings.dataFolder();
    if (!Files.isDirectory(root)) {
      Files.createDirectories(root);
      restrictToOwner(root);
    }
    DataFolder folder = new DataFolder(root, settings.databaseKind());
    if (folder.lock.tryLock() == null) {
      folder.close();
      throw new StartFailure(
          "JUSTONCE_DATA_DIR is '" + root + "', but another Justonce runs in that folder");
    }
    return folder;
  }

  /** Whether a node runs in the folder. Creates nothing. */
  static boolean isLocked(Path root) {
    return isFileLocked(root.resolve("lock"));
  }

  /** Whether another process has locked the file. A missing file is not locked. */
  static boolean isFileLocked(Path file) {
    try (FileChannel lock = FileChannel.open(file)) {
      return lock.tryLock(0, Long.MAX_VALUE, true) == null;
    } catch (IOException e) {
      return false;
    }
  }

  static Path databaseKindFile(Path root) {
    return root.resolve("database-kind");
  }

  static Optional<String> readIfPresent(Path file) throws IOException {
    return Files.exists(file)
        ? Optional.of(Files.readString(file).strip()).filter(text -> !text.isEmpty())
        : Optional.empty();
  }

  /** Whether no server has started here yet. */
  boolean isNew() {
    return !Files.exists(databaseKindFile(root));
  }

  /** Limits access to the embedded database and broker files to their owner and group. */
  void restrictStorePermissions() throws IOException {
    for (Path store : List.of(root.resolve("derby"), root.resolve("broker"))) {
      if (Files.exists(store)
          && Files.getFileStore(store).supportsFileAttributeView("posix")
          && Files.getOwner(store).equals(Files.getOwner(libertyDir()))) {
        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(store));
        Files.setPosixFilePermissions(
            store, PosixFilePermissions.fromString(mode.substring(0, 6) + "---"));
      }
    }
  }

  /** Records "derby" or "postgres", so that the next start detects an accidental change. */
  void recordDatabaseKind() throws IOException {
    Files.writeString(databaseKindFile(root), databaseKind);
  }

  /**
   * Unpacks the server unless it is up to date, and copies the operator's configuration into it.
   *
   * @throws StartFailure if there is a {@code wlp} folder that the launcher did not create
   */
  void unpack(Path jar) throws IOException, StartFailure {
    Path stamp = root.resolve(STAMP_FILE);
    Optional<String> error = DataFolderCheck.foreignLibertyError(root);
    if (error.isPresent()) {
      throw StartFailure.ofSettings(List.of(error.get()));
    }
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      String checksum = checksumOf(zip);
      if (!Files.exists(keystorePasswordFile())
          || !readIfPresent(stamp).equals(Optional.of(checksum))) {
        Files.writeString(stamp, "");
        delete(libertyDir());
        restrictToOwner(Files.createDirectory(libertyDir()));
        extract(jar, LIBERTY_FOLDER + "/.*", root);
        Files.writeString(keystorePasswordFile(), UUID.randomUUID().toString());
        Files.writeString(stamp, checksum);
      }
    }
    restrictToOwner(libertyDir());
    copyOperatorConfiguration();
  }

  /** Needed because Open Liberty writes configured passwords into its work area. */
  private static void restrictToOwner(Path folder) throws IOException {
    if (Files.getFileStore(folder).supportsFileAttributeView("posix")) {
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }
  }

  private static String checksumOf(ZipFile zip) {
    String entries =
        zip.stream()
            .map(entry -> entry.getName() + " " + entry.getCrc())
            .collect(Collectors.joining("\n"));
    return UUID.nameUUIDFromBytes(entries.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private void copyOperatorConfiguration() throws IOException {
    Path overrides = serverDir().resolve("configDropins/overrides");
    delete(overrides);
    Files.createDirectories(overrides);
    Files.createDirectories(root.resolve("config"));
    for (Path file : operatorConfiguration(root)) {
      Files.copy(file, overrides.resolve(file.getFileName()));
    }
  }

  static List<Path> operatorConfiguration(Path root) throws IOException {
    if (!Files.isDirectory(root.resolve("config"))) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(root.resolve("config"))) {
      return files.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    }
  }

  /** Extracts the entries whose names match the regular expression, and returns their files. */
  static List<Path> extract(Path archive, String nameRegex, Path folder) throws IOException {
    List<Path> files = new ArrayList<>();
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        Path file = folder.resolve(entry.getName()).normalize();
        if (entry.getName().matches(nameRegex) && file.startsWith(folder) && !entry.isDirectory()) {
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

  /** The password of the keystore that Open Liberty generates for itself. */
  String keystorePassword() throws IOException {
    return Files.readString(keystorePasswordFile());
  }

  private Path keystorePasswordFile() {
    return libertyDir().resolve("keystore-password");
  }

  Path libertyDir() {
    return root.resolve(LIBERTY_FOLDER);
  }

  /** The jar with Open Liberty's main class. */
  Path serverJar() {
    return libertyDir().resolve("bin/tools/ws-server.jar");
  }

  Path serverDir() {
    return libertyDir().resolve("usr/servers").resolve(SERVER_NAME);
  }

  Path logDir() {
    return root.resolve("logs");
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
