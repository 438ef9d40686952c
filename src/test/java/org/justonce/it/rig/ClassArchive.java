package org.justonce.it.rig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.justonce.fixture.UncheckedIo;

/**
 * The classes of a server, read and verified once and then shared by the JVMs that start after it.
 * Without the archive, or with one that does not fit, servers start slower and do the same.
 */
public final class ClassArchive {

  private static final String UNLOCK = "-XX:+UnlockDiagnosticVMOptions";

  /** The server's start script adds an agent to every JVM. */
  private static final String DESPITE_THE_AGENT = "-XX:+AllowArchivingWithJavaAgent";

  private ClassArchive() {}

  private static Path file() {
    return ServerFolder.ofTests().resolve("classes.jsa");
  }

  /** The options of a JVM that shares the classes; none as long as there is no archive. */
  public static List<String> read() {
    return Files.exists(file())
        ? List.of(UNLOCK, DESPITE_THE_AGENT, "-XX:SharedArchiveFile=" + file())
        : List.of();
  }

  /** The options of a JVM that archives its classes when it ends. */
  public static List<String> written(Path file) {
    return List.of(UNLOCK, DESPITE_THE_AGENT, "-XX:ArchiveClassesAtExit=" + file);
  }

  /** Where a server that still runs shall leave its classes. */
  public static Path unfinished() {
    return ServerFolder.ofTests().resolve("classes-unfinished.jsa");
  }

  /** Ends the server, whose classes, and more, those have that start later. */
  public static void leave(AppServer server) {
    server.stopAndLeaveFirstStart();
    UncheckedIo.run(() -> Files.move(unfinished(), file(), StandardCopyOption.ATOMIC_MOVE));
  }
}
