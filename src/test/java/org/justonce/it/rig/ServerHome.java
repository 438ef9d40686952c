package org.justonce.it.rig;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The folders of one server, and how it is run there. */
interface ServerHome {
  /** What Artemis' client says then, and Open Liberty is told to hide. */
  String AFTER_A_FAILED_DELIVERY = " AMQ212009: ";

  /** Runs the server in the foreground, as the process that is started. */
  List<String> command();

  /** What the command needs beside the application's settings. */
  Map<String, String> environment();

  /** The standard output of all its starts. */
  Path console();

  /** The log of its last start. */
  Path messages();

  /** In the line of the console which says that an application has failed to start. */
  String notStarted();

  /** Whether the server has finished deploying, so that a restart finds the application. */
  default boolean hasDeployed() {
    return true;
  }

  /** Puts an application where the running server looks for new ones. */
  default void dropIn(Path war) {
    throw new UnsupportedOperationException("this server takes no application while it runs");
  }

  /** The warnings and errors since its last start. */
  List<String> complaints() throws IOException;
}
