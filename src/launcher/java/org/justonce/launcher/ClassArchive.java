package org.justonce.launcher;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * The server's classes in a class data sharing (AppCDS) archive, which shortens later starts. A
 * server without the archive lists the classes that it loads, and a separate JVM archives them. The
 * server starts all the same if the archive is missing, damaged or of another JDK.
 *
 * <p>The server's JVM does not write the archive itself, because that is not supported beside Open
 * Liberty's agent, and crashes JDK 25.
 */
final class ClassArchive {

  /** The JVM that writes the archive needs about 0.7 GiB beside the server's. */
  private static final long MIN_MEMORY_BYTES = 2L << 30;

  /** The archive takes about 170 MB, and must leave room for the data and logs. */
  private static final long MIN_FREE_DISK_BYTES = 1L << 30;

  /** From here on, an exit status is that of a signal, which the JVM gets when the node stops. */
  private static final int FIRST_SIGNAL_STATUS = 128;

  private static final String FAILURE =
      "Justonce has not archived its classes for a faster start: ";

  private static final Pattern SHARING_OPTION =
      Pattern.compile("-Xshare|-XX:\\S*(Shared|Archive|AOT|ClassList)");

  private final Path serverJar;
  private final Path folder;
  private final Path archive;
  private final Path classList;

  /** The archive's name changes with whatever would make the JVM reject it. */
  ClassArchive(Path folder, Path serverJar) throws IOException {
    String origin =
        String.join(
            " ",
            ServerProcess.JAVA,
            System.getProperty("java.vm.version"),
            serverJar.toString(),
            Files.getLastModifiedTime(serverJar).toString());
    this.serverJar = serverJar;
    this.folder = folder;
    this.archive =
        folder.resolve(UUID.nameUUIDFromBytes(origin.getBytes(StandardCharsets.UTF_8)) + ".jsa");
    this.classList = folder.resolve("classes.txt");
  }

  /** The data folder's archive, unless this machine or the operator's options rule it out. */
  static Optional<ClassArchive> of(DataFolder data) throws IOException {
    if (!ServerProcess.IS_HOTSPOT) {
      return Optional.empty();
    }
    ClassArchive classes =
        new ClassArchive(data.libertyDir().resolve("class-archive"), data.serverJar());
    String operatorOptions =
        String.join(
            " ",
            System.getenv("JVM_ARGS"),
            System.getenv("JDK_JAVA_OPTIONS"),
            System.getenv("JAVA_TOOL_OPTIONS"));
    long freeDisk = data.libertyDir().toFile().getUsableSpace();
    return Optional.of(classes)
        .filter(it -> it.isUsable(operatorOptions, ClassArchive::memoryBytes, freeDisk));
  }

  /** The memory of the machine or the container; 0 if the JVM does not tell. */
  private static long memoryBytes() {
    try {
      ObjectName system = new ObjectName(ManagementFactory.OPERATING_SYSTEM_MXBEAN_NAME);
      return (Long)
          ManagementFactory.getPlatformMBeanServer().getAttribute(system, "TotalMemorySize");
    } catch (JMException e) {
      return 0;
    }
  }

  /** Whether the operator leaves class sharing to us, and the archive exists or has room. */
  boolean isUsable(String operatorOptions, LongSupplier memoryBytes, long freeDiskBytes) {
    return !SHARING_OPTION.matcher(operatorOptions).find()
        && (Files.exists(archive)
            || (memoryBytes.getAsLong() > MIN_MEMORY_BYTES && freeDiskBytes > MIN_FREE_DISK_BYTES));
  }

  /** Deletes outdated archives, and returns the options for the server's JVM. */
  List<String> prepareStart() throws IOException {
    if (Files.exists(archive)) {
      // The JVM would log each optimization that Open Liberty's module options turn off.
      return List.of(
          "-XX:SharedArchiveFile=" + archive, "-XX:+VerifySharedSpaces", "-Xlog:cds*=off");
    }
    DataFolder.delete(folder);
    Files.createDirectories(folder);
    return List.of("-XX:DumpLoadedClassList=" + classList);
  }

  /** Calls {@link #writeIfMissing} in a thread that gives up when the launcher exits. */
  void writeInBackground(PrintStream errors) {
    Thread writer = new Thread(() -> writeIfMissing(errors), "justonce-class-archive");
    writer.setDaemon(true);
    writer.start();
  }

  /** Writes the archive unless it exists. A failure is one line on {@code errors}. */
  void writeIfMissing(PrintStream errors) {
    if (Files.exists(archive)) {
      return;
    }
    // The name is unique, because the JVM of a killed launcher may still be writing.
    Path unfinished = folder.resolve(UUID.randomUUID() + ".unfinished");
    try {
      int status = dump(unfinished);
      if (status == 0) {
        Files.move(unfinished, archive, StandardCopyOption.ATOMIC_MOVE);
      } else if (status < FIRST_SIGNAL_STATUS) {
        errors.println(FAILURE + "see " + folder.resolve("dump.log"));
      }
      Files.deleteIfExists(unfinished);
    } catch (IOException e) {
      errors.println(FAILURE + e);
    }
  }

  private int dump(Path file) throws IOException {
    Path archivable = Files.write(folder.resolve("archivable.txt"), archivableClasses());
    ProcessBuilder builder =
        new ProcessBuilder(
                ServerProcess.JAVA,
                "-Xshare:dump",
                "-XX:TieredStopAtLevel=1",
                "-XX:SharedClassListFile=" + archivable,
                "-XX:SharedArchiveFile=" + file,
                "-cp",
                serverJar.toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("dump.log").toFile());
    // These could add the operator's agents, or open their ports a second time.
    builder.environment().keySet().removeAll(List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS"));
    Process jvm = builder.start();
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(jvm::destroyForcibly));
    } catch (IllegalStateException launcherExits) {
      jvm.destroyForcibly();
    }
    return jvm.onExit().join().exitValue();
  }

  /**
   * Leaves out the WAR's own classes, which the JVM cannot find in it; the library's, whose
   * entities JPA has changed while loading them; and the last line, which the server may still be
   * writing. Paths become relative, because the JVM ends one at a space.
   */
  private List<String> archivableClasses() throws IOException {
    String list = new String(Files.readAllBytes(classList), StandardCharsets.UTF_8);
    return list.substring(0, list.lastIndexOf('\n') + 1)
        .lines()
        .filter(line -> !line.endsWith(".war") && !line.contains("/WEB-INF/lib/justonce-layers"))
        .map(line -> line.replaceFirst(" source: .*/wlp/", " source: ../"))
        .toList();
  }
}
