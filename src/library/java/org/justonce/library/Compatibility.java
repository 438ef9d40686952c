package org.justonce.library;

import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.ConfigProvider;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.SetupException;

/**
 * The setting that restores the behaviour of library version 1.0.0 or 1.1.0. By default it is
 * unset, and neither version is chosen.
 */
@NodeSingleton
class Compatibility {

  private static final String SETTING = "justonce.idempotency.compatibility";

  /** The last sentence of a log entry about behaviour that differs from version 1.0.0. */
  static final String V1_0_HINT = " For the behaviour of 1.0.0, set " + SETTING + "=1.0.0.";

  /** The last sentence of a log entry about behaviour that differs from version 1.1.0. */
  static final String V1_1_HINT = " For the behaviour of 1.1.0, set " + SETTING + "=1.1.0.";

  /** The last sentence of a log entry about behaviour that only the setting 1.1.0 causes. */
  static final String V1_1_IS_SET = " This is the behaviour of " + SETTING + "=1.1.0.";

  private final String version = readVersion();

  /** Whether the application has chosen the behaviour of 1.0.0. */
  boolean isVersion100() {
    return version.equals("1.0.0");
  }

  /** Whether the application has chosen the behaviour of 1.1.0. */
  boolean isVersion110() {
    return version.equals("1.1.0");
  }

  /** Like {@link #isVersion100}, but usable before beans exist. Throws for an unknown version. */
  static boolean isVersion100Configured() {
    return new Compatibility().isVersion100();
  }

  /** Like {@link #isVersion110}, but usable before beans exist. Throws for an unknown version. */
  static boolean isVersion110Configured() {
    return new Compatibility().isVersion110();
  }

  private static String readVersion() {
    String version = configuredVersion().orElse("").strip();
    if (!List.of("", "1.0.0", "1.1.0").contains(version)) {
      throw new SetupException(
          "Justonce cannot start. %s must be 1.0.0 or 1.1.0, not %s.".formatted(SETTING, version));
    }
    return version;
  }

  private static Optional<String> configuredVersion() {
    try {
      return ConfigProvider.getConfig().getOptionalValue(SETTING, String.class);
    } catch (IllegalStateException noImplementationOfConfig) {
      return Optional.empty();
    }
  }
}
