package org.justonce.setting;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings as the server would get them.
 *
 * @param variables the values by the name of their environment variable
 */
public record CheckSettings(Map<String, String> variables) {

  /** The environment variable for a key such as {@code justonce.db.host}. */
  public static String variable(String key) {
    return key.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
  }

  public Optional<String> find(String key) {
    return Optional.ofNullable(variables.get(variable(key))).filter(value -> !value.isEmpty());
  }

  /** Returns the value, or else the default, which may be null. */
  public String get(Setting setting) {
    return find(setting.key()).orElse(setting.defaultValue());
  }
}
