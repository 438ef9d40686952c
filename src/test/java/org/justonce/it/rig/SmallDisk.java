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
import org.justonce.fixture.ProcessEnd;
import org.justonce.fixture.UncheckedIo;

/**
 * A small in-memory file system that a test can fill. It is mounted in its own Linux namespace,
 * which needs no privileges, so only processes started with {@link #commandPrefix} see it.
 */
public final class SmallDisk implements AutoCloseable {

  public static final long MEGABYTE = 1 << 20;

  private static final String MOUNT_AND_HOLD =
      "mount -t tmpfs -o size=$1 none \"$2\" && echo mounted && exec cat";

  private final Path folder;
  private final Process namespaceHolder;

  private SmallDisk(Path folder, Process namespaceHolder) {
    this.folder = folder;
    this.namespaceHolder = namespaceHolder;
  }

  /** Mounts a disk, or skips the test if the machine does not allow that. */
  public static SmallDisk mount(long bytes) {
    try {
      return mountOrFail(bytes);
    } catch (IOException e) {
      return abort("cannot mount a disk for the test: " + e.getMessage());
    }
  }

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
    Process namespaceHolder = mount.redirectErrorStream(true).start();
    String output = namespaceHolder.inputReader().readLine();
    if (!"mounted".equals(output)) {
      throw new IOException(output);
    }
    return new SmallDisk(folder, namespaceHolder);
  }

  /** The mount point inside the namespace. */
  public Path folder() {
    return folder;
  }

  /** The prefix that makes a command run inside the disk's namespace. */
  public List<String> commandPrefix() {
    return List.of(
        "nsenter",
        "--preserve-credentials",
        "--user",
        "--mount",
        "--wd",
        "--target=" + namespaceHolder.pid(),
        "--");
  }

  /** Fills the disk until only this many bytes are free. */
  public void fill(long freeBytes) {
    byte[] zeros = new byte[1 << 16];
    try (OutputStream filler =
        Files.newOutputStream(filler(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (usableBytes() > freeBytes) {
        filler.write(zeros, 0, (int) Math.min(zeros.length, usableBytes() - freeBytes));
      }
    } catch (IOException e) {
      if (freeBytes > 0) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Frees the space that {@link #fill} has taken. */
  public void free() {
    UncheckedIo.run(() -> Files.deleteIfExists(filler()));
  }

  private long usableBytes() {
    return filler().getParent().toFile().getUsableSpace();
  }

  private Path filler() {
    return fromOutside("filler");
  }

  /** The path of a file on the disk from outside the namespace. */
  Path fromOutside(String file) {
    return Path.of("/proc/" + namespaceHolder.pid() + "/root" + folder, file);
  }

  @Override
  public void close() {
    ProcessEnd.kill(namespaceHolder);
  }
}
