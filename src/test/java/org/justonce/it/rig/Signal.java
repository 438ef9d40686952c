package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;

/** What a process is told that Java has no word for. */
public enum Signal {
  STOP,
  CONT,
  KILL,
  INT;

  public void send(ProcessHandle process) {
    try {
      new ProcessBuilder("kill", "-" + name(), String.valueOf(process.pid())).start().waitFor();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
