package org.justonce.launcher;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.setting.Rule;
import org.justonce.setting.Setting;

/** Checks what the operator has set, so that all wrong values are named before a server starts. */
final class SettingRules {

  private SettingRules() {}

  private static Optional<Rule> of(String variable) {
    return Setting.ofVariable(variable).map(Setting::rule);
  }

  static boolean knows(String variable) {
    return of(variable).isPresent();
  }

  /** One sentence for each setting whose value is not allowed. */
  static List<String> faults(Settings settings) {
    List<String> faults = new ArrayList<>(settings.faults());
    settings
        .given()
        .forEach(
            (variable, value) ->
                of(variable).flatMap(rule -> fault(rule, variable, value)).ifPresent(faults::add));
    return faults;
  }

  /** A file from Windows leaves an unseen character in each value, also in passwords and paths. */
  private static Optional<String> fault(Rule rule, String variable, String value) {
    return value.endsWith("\r")
        ? Optional.of(variable + " ends with a carriage return, but must have a Unix line end")
        : rule.fault(variable, value);
  }

  /**
   * Probably misspelt. They stop no start, since Kubernetes makes such variables for a service of
   * this name.
   */
  static List<String> unknown(Settings settings) {
    return settings.given().keySet().stream().filter(variable -> of(variable).isEmpty()).toList();
  }
}
