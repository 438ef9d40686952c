package org.justonce.launcher;

import java.io.IOException;
import java.io.OutputStream;

/**
 * An agent in the server's JVM that stops it when the launcher is gone, also by SIGKILL: its
 * standard input ends then.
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
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // a broken pipe says the same as its end
    }
    System.exit(1);
  }
}
