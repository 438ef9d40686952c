package org.justonce.launcher;

import java.io.IOException;

/**
 * A Java agent that stops the server's JVM when its standard input closes, which means that the
 * launcher has ended, even by SIGKILL. The launcher writes a byte to that input when the node
 * starts to drain, that is, to serve its last requests before it stops.
 */
public final class Tether {

  private Tether() {}

  public static void premain(String arguments) {
    Thread watcher = new Thread(Tether::stopWithTheLauncher, "justonce-tether");
    watcher.setDaemon(true);
    watcher.start();
  }

  private static void stopWithTheLauncher() {
    try {
      while (System.in.read() >= 0) {
        System.setProperty("org.justonce.draining", "true");
      }
    } catch (IOException e) {
      // A broken pipe also means that the launcher has ended.
    }
    System.exit(1);
  }
}
