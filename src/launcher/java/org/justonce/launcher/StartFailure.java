package org.justonce.launcher;

import java.util.List;

/** Why the server does not start, in one line for its operator. */
final class StartFailure extends Exception {
  private static final long serialVersionUID = 1L;

  /** A setting is wrong, so another try is of no use: {@code EX_CONFIG} of sysexits.h. */
  static final int WRONG_SETTINGS = 78;

  private final int status;

  private StartFailure(String reason, int status) {
    super(reason.replaceAll("\\p{Cntrl}+", " "));
    this.status = status;
  }

  /** For a reason that may pass. */
  StartFailure(String reason) {
    this(reason, 1);
  }

  /** Names all faults at once. */
  static StartFailure ofSettings(List<String> faults) {
    return new StartFailure(String.join("; ", faults), WRONG_SETTINGS);
  }

  /** With which the process ends. */
  int status() {
    return status;
  }
}
