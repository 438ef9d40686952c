package org.justonce.it.rig;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The folders, logs and start command of one application server. */
interface ServerHome {
  /** The Artemis client's warning after a failed delivery, which Open Liberty is set to hide. */
  String FAILED_DELIVERY_WARNING = " AMQ212009: ";

  /** The command that runs the server in the foreground, without a wrapper process. */
  List<String> command();

  /** The environment variables that the command needs besides the application's settings. */
  Map<String, String> environment();

  /** The file with the standard output of all starts of the server; on Payara, of the last. */
  Path consoleLog();

  /** The log file of the server's last start. */
  Path serverLog();

  /** The text in the console output which shows that an application has failed to start. */
  String startFailureText();

  /** Copies the WAR into the running server's auto-deployment folder. */
  default void hotDeploy(Path war) {
    throw new UnsupportedOperationException("this server takes no application while it runs");
  }

  /** The log lines with warnings and errors since the server's last start. */
  List<String> warningsAndErrors() throws IOException;
}
