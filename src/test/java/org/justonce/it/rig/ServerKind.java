package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;

/** The application servers that tests can deploy the WAR to. */
public enum ServerKind {
  LIBERTY,
  WILDFLY,
  PAYARA;

  /** The default for tests, chosen by the system property {@code it.server}. */
  public static ServerKind ofThisRun() {
    return valueOf(System.getProperty("it.server", "liberty").toUpperCase(Locale.ROOT));
  }

  /** Creates the server's folders, deleting those that an earlier run left under the same name. */
  public ServerHome createHome(ServerSetup setup) {
    try {
      return switch (this) {
        case LIBERTY -> ServerFolder.create(setup);
        case WILDFLY -> new WildFlyHome(setup);
        case PAYARA -> new PayaraHome(setup);
      };
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
