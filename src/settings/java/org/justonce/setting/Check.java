package org.justonce.setting;

/**
 * A part of {@code java -jar justonce-server.jar check}. It runs without a server, and must change
 * nothing. The parts run in the order of their list in {@code META-INF/services}.
 */
public interface Check {

  /** Reports each result. A message names the remedy, and never contains a secret. */
  void run(CheckSettings settings, CheckReport report);
}
