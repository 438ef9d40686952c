package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.justonce.fixture.ProcessEnd;
import org.justonce.fixture.UncheckedIo;

/**
 * The wall clock of a server, which can be set while it runs: a small library, compiled by the
 * machine's {@code cc}, stands between the server and the system's clock.
 *
 * @param library what the server loads before all else
 * @param skew the file with the difference in seconds
 */
public record SkewedClock(Path library, Path skew) {

  private static final Path SOURCE = Path.of("src/test/c/skewed_clock.c").toAbsolutePath();

  /** A clock that is right, for the server of this name. */
  public static SkewedClock of(String name) {
    Path folder = ServerFolder.ofTests();
    SkewedClock clock =
        new SkewedClock(
            folder.resolve("libclock-" + name + ".so"), folder.resolve("clock-" + name));
    try {
      Files.createDirectories(folder);
      compile(clock.library);
      clock.write(Duration.ZERO, StandardOpenOption.CREATE);
      return clock;
    } catch (IOException e) {
      throw new UncheckedIOException("a C compiler, cc, has to be installed", e);
    }
  }

  private static void compile(Path library) throws IOException {
    Process cc =
        new ProcessBuilder(
                "cc", "-O2", "-shared", "-fPIC", "-o", library.toString(), SOURCE.toString())
            .inheritIO()
            .start();
    ProcessEnd.await(cc);
    if (cc.exitValue() != 0) {
      throw new IllegalStateException("cc has failed");
    }
  }

  /** What the environment of the server needs. */
  Map<String, String> environment() {
    return Map.of("LD_PRELOAD", library.toString(), "JUSTONCE_TEST_CLOCK", skew.toString());
  }

  /** Sets the clock that much ahead of the machine's, or behind it. */
  public void skew(Duration by) {
    UncheckedIo.run(() -> write(by));
  }

  /** In place, since the server has mapped the file. */
  private void write(Duration by, StandardOpenOption... more) throws IOException {
    byte[] seconds =
        ByteBuffer.allocate(Long.BYTES)
            .order(ByteOrder.nativeOrder())
            .putLong(by.toSeconds())
            .array();
    StandardOpenOption[] options = Arrays.copyOf(more, more.length + 1);
    options[more.length] = StandardOpenOption.WRITE;
    Files.write(skew, seconds, options);
  }
}
