package org.justonce.launcher;

import java.util.List;

/** Thrown when the server cannot start. The message is one line for the operator. */
final class StartFailure extends Exception {
  private static final long serialVersionUID = 1L;

  /** The exit status for a wrong setting, where a restart does not help: {@code EX_CONFIG}. */
  static final int EXIT_BAD_SETTINGS = 78;

  private final int exitStatus;

  private StartFailure(String reason, int exitStatus) {
    super(reason.replaceAll("\\p{Cntrl}+", " "));
    this.exitStatus = exitStatus;
  }

  /** Creates a failure that may be temporary, with exit status 1. */
  StartFailure(String reason) {
    this(reason, 1);
  }

  /** Creates a failure that lists all errors in the settings, with exit status 78. */
  static StartFailure ofSettings(List<String> errors) {
    return new StartFailure(String.join("; ", errors), EXIT_BAD_SETTINGS);
  }

  int exitStatus() {
    return exitStatus;
  }
}
