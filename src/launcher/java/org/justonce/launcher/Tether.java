package org.justonce.launcher;

import java.io.IOException;

/**
 * An agent in the server's JVM that stops it when the launcher is gone, also by SIGKILL: its
 * standard input ends then. A byte on it says that the node is draining.
 */
public final class Tether {

  private Tether() {}

  /** For the JVM. */
  public static void premain(String arguments) {
    Thread watch = new Thread(Tether::stopWithTheLauncher, "justonce-tether");
    watch.setDaemon(true);
    watch.start();
  }

  private static void stopWithTheLauncher() {
    try {
      while (System.in.read() >= 0) {
        System.setProperty("org.justonce.draining", "true");
      }
    } catch (IOException e) {
      // a broken pipe says the same as its end
    }
    System.exit(1);
  }
}
