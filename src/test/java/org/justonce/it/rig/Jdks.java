package org.justonce.it.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a JDK for a server that does not run on every Java on which the tests run. */
final class Jdks {

  private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");

  private Jdks() {}

  /** Returns the home of the JDK that runs the tests. */
  static Path running() {
    return Path.of(System.getProperty("java.home"));
  }

  /**
   * Returns the JDK that the system property {@code justonce.test.jdk<oldest>} names. Without that
   * property, returns the running JDK or one beside it whose version is in the inclusive range.
   */
  static Path between(int oldest, int newest) throws IOException {
    String property = "justonce.test.jdk" + oldest;
    if (System.getProperty(property) != null) {
      return Path.of(System.getProperty(property));
    }
    try (Stream<Path> siblings = Files.list(running().getParent())) {
      for (Path home : Stream.concat(Stream.of(running()), siblings.sorted()).toList()) {
        int version = version(home);
        if (version >= oldest && version <= newest) {
          return home;
        }
      }
    }
    throw new IllegalStateException(
        "This server needs a JDK from %d to %d: name it by -D%s"
            .formatted(oldest, newest, property));
  }

  /** Returns 0 if the folder is not the home of a JDK. */
  private static int version(Path home) throws IOException {
    Path release = home.resolve("release");
    Matcher version = VERSION.matcher(Files.exists(release) ? Files.readString(release) : "");
    return version.find() ? Integer.parseInt(version.group(1)) : 0;
  }
}
