package org.justonce.it.rig;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A file system in memory, which a test can fill. It is mounted in a namespace of its own, for
 * which Linux asks no privileges: only the servers that are started on it see it.
 */
public final class SmallDisk implements AutoCloseable {

  public static final long MEGABYTE = 1 << 20;

  private static final String MOUNT_AND_HOLD =
      "mount -t tmpfs -o size=$1 none \"$2\" && echo mounted && exec cat";

  private final Path folder;
  private final Process holder;

  private SmallDisk(Path folder, Process holder) {
    this.folder = folder;
    this.holder = holder;
  }

  /** Mounts it. Skips the test where that is not possible. */
  public static SmallDisk mount(long bytes) {
    try {
      return mountOrFail(bytes);
    } catch (IOException e) {
      return abort("cannot mount a disk for the test: " + e.getMessage());
    }
  }

  /** Mounts it, or gives none where that is not possible. */
  public static Optional<SmallDisk> mountIfPossible(long bytes) {
    try {
      return Optional.of(mountOrFail(bytes));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static SmallDisk mountOrFail(long bytes) throws IOException {
    Path folder = ServerFolder.ofTests().resolve("disk-" + UUID.randomUUID()).toAbsolutePath();
    Files.createDirectories(folder);
    ProcessBuilder mount =
        new ProcessBuilder(
            "unshare",
            "--user",
            "--map-root-user",
            "--mount",
            "sh",
            "-c",
            MOUNT_AND_HOLD,
            "sh",
            String.valueOf(bytes),
            folder.toString());
    Process holder = mount.redirectErrorStream(true).start();
    String said = holder.inputReader().readLine();
    if (!"mounted".equals(said)) {
      throw new IOException(said);
    }
    return new SmallDisk(folder, holder);
  }

  /** Where it is, for a process that sees it. */
  public Path folder() {
    return folder;
  }

  /** The beginning of a command whose process sees it. */
  public List<String> command() {
    return List.of(
        "nsenter",
        "--preserve-credentials",
        "--user",
        "--mount",
        "--wd",
        "--target=" + holder.pid(),
        "--");
  }

  /** Fills it further, until so many bytes are left. */
  public void fill(long left) {
    byte[] zeros = new byte[1 << 16];
    try (OutputStream filler =
        Files.newOutputStream(filler(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (usable() > left) {
        filler.write(zeros, 0, (int) Math.min(zeros.length, usable() - left));
      }
    } catch (IOException e) {
      if (left > 0) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Takes away what has filled it. */
  public void free() {
    try {
      Files.deleteIfExists(filler());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private long usable() {
    return filler().getParent().toFile().getUsableSpace();
  }

  /** As it is seen from outside. */
  private Path filler() {
    return Path.of("/proc/" + holder.pid() + "/root" + folder, "filler");
  }

  @Override
  public void close() {
    ProcessEnd.kill(holder);
  }
}
