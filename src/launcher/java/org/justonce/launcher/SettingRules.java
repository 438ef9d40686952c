package org.justonce.launcher;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.setting.Setting;

/** Validates the operator's settings, so that all wrong values are reported before the start. */
final class SettingRules {

  private SettingRules() {}

  static boolean isKnown(String variable) {
    return Setting.ofVariable(variable).isPresent();
  }

  /** Returns an error message for each invalid setting. */
  static List<String> errors(Settings settings) {
    List<String> errors = new ArrayList<>(settings.errors());
    settings
        .variables()
        .forEach(
            (variable, value) ->
                Setting.ofVariable(variable)
                    .flatMap(setting -> validate(setting, variable, value))
                    .ifPresent(errors::add));
    return errors;
  }

  /** Returns the value's error, if any. Windows line ends leave a carriage return in a value. */
  private static Optional<String> validate(Setting setting, String variable, String value) {
    return value.endsWith("\r")
        ? Optional.of(variable + " ends with a carriage return, but must have a Unix line end")
        : setting.validate(variable, value);
  }

  /** Returns the variables that neither name a setting nor resemble one, such as a script's. */
  static List<String> unknownVariables(Settings settings) {
    return settings.variables().keySet().stream()
        .filter(variable -> !isKnown(variable))
        .filter(variable -> settings.errors().stream().noneMatch(e -> e.startsWith(variable + " ")))
        .toList();
  }
}
