package org.justonce.library;

import java.util.List;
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

  /** Ends a log entry about something that 1.1.0 did differently. */
  static final String HINT_FOR_110 = " For the behaviour of 1.1.0, set " + SETTING + "=1.1.0.";

  private final String version = readVersion();

  /** Whether the application has chosen the behaviour of 1.0.0. */
  boolean isVersion100() {
    return version.equals("1.0.0");
  }

  /** Whether it has chosen that of 1.1.0, which detaches entities with a required key too. */
  boolean isVersion110() {
    return version.equals("1.1.0");
  }

  /**
   * Reads the setting, for code that runs before beans exist.
   *
   * @throws SetupException for an unknown version
   */
  static boolean readVersion100() {
    return new Compatibility().isVersion100();
  }

  private static String readVersion() {
    String version = configured().orElse("").strip();
    if (!List.of("", "1.0.0", "1.1.0").contains(version)) {
      throw new SetupException(
          "Justonce cannot start. %s must be 1.0.0 or 1.1.0, not %s.".formatted(SETTING, version));
    }
    return version;
  }

  private static Optional<String> configured() {
    try {
      return ConfigProvider.getConfig().getOptionalValue(SETTING, String.class);
    } catch (IllegalStateException noImplementationOfConfig) {
      return Optional.empty();
    }
  }
}
