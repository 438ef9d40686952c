package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;

/** The servers that run the archive. */
public enum ServerKind {
  LIBERTY,
  WILDFLY,
  PAYARA;

  /** For the tests that name none. */
  public static ServerKind ofThisRun() {
    return valueOf(System.getProperty("it.server", "liberty").toUpperCase(Locale.ROOT));
  }

  /** Lays down fresh folders; what an earlier run left under the server's name is deleted. */
  public ServerHome layDown(ServerSetup setup) {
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
