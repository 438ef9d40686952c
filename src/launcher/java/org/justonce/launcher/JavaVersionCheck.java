package org.justonce.launcher;

import java.net.URISyntaxException;

/**
 * The main class of the executable jar, which hands over to {@link Launcher}. The jar has this one
 * class compiled for Java 11, so that an older Java can say what is wrong.
 */
public final class JavaVersionCheck {

  private static final int REQUIRED_JAVA = 25;

  private JavaVersionCheck() {}

  /** Exits with 78 on an older Java, where a restart does not help. */
  public static void main(String[] arguments) throws InterruptedException, URISyntaxException {
    if (Runtime.version().feature() < REQUIRED_JAVA) {
      System.err.printf(
          "Justonce did not start: it needs Java %d or newer, but %s is Java %s. Run the jar with a newer one%n",
          REQUIRED_JAVA, System.getProperty("java.home"), System.getProperty("java.version"));
      System.exit(StartFailure.EXIT_BAD_SETTINGS);
    }
    Launcher.main(arguments);
  }
}
