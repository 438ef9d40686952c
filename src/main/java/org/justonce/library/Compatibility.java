package org.justonce.library;

import java.util.Optional;
import org.eclipse.microprofile.config.ConfigProvider;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.SetupException;

/** The setting that chooses between versions 1.0.0 and 1.1.0 of the library, where they differ. */
@NodeSingleton
class Compatibility {

  private static final String SETTING = "justonce.idempotency.compatibility";

  /** Ends a log entry about something that 1.0.0 did differently. */
  static final String HINT = " For the behaviour of 1.0.0, set " + SETTING + "=1.0.0.";

  private final boolean version100 = readVersion100();

  /** Whether the application has chosen the behaviour of 1.0.0. */
  boolean isVersion100() {
    return version100;
  }

  /**
   * Reads the setting, for code that runs before beans exist.
   *
   * @throws SetupException for an unknown version
   */
  static boolean readVersion100() {
    String version = configured().orElse("1.1.0");
    return switch (version.strip()) {
      case "1.0.0" -> true;
      case "1.1.0" -> false;
      default ->
          throw new SetupException(
              "Justonce cannot start. %s must be 1.0.0 or 1.1.0, not %s."
                  .formatted(SETTING, version));
    };
  }

  private static Optional<String> configured() {
    try {
      return ConfigProvider.getConfig().getOptionalValue(SETTING, String.class);
    } catch (IllegalStateException noImplementationOfConfig) {
      return Optional.empty();
    }
  }
}
