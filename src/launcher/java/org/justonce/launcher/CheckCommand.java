package org.justonce.launcher;

import java.util.ServiceLoader;
import org.justonce.setting.Check;
import org.justonce.setting.CheckReport;

/** Implements {@code check}: the launcher's own checks, and then each {@link Check} of the WAR. */
final class CheckCommand {

  private CheckCommand() {}

  /** Returns 0 if nothing failed, 78 for the settings that give a start that status, and else 1. */
  static int run(Settings settings, ClassLoader war, CheckReport report) {
    SettingRules.unknownVariables(settings)
        .forEach(name -> report.warn("settings", name + " is unknown and ignored"));
    boolean hasWrongSettings = StartCheck.report(settings, report);
    for (Check check : ServiceLoader.load(Check.class, war)) {
      try {
        check.run(settings.withoutServer(), report);
      } catch (RuntimeException e) {
        report.fail(check.getClass().getSimpleName(), "it did not finish: " + e);
      }
    }
    return hasWrongSettings ? StartFailure.EXIT_BAD_SETTINGS : Math.min(report.failureCount(), 1);
  }
}
