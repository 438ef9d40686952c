package org.justonce.launcher;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.List;
import org.justonce.setting.CheckSettings;

/** Runs the executable jar's database schema migration, without a server or a data folder. */
final class Migration {

  private Migration() {}

  /** Migrates the database, or only generates the SQL, and returns the text to print. */
  static String run(Path jar, Settings settings, boolean sqlOnly) throws StartFailure {
    List<String> errors = SettingRules.errors(settings);
    if (settings.get("db.kind").filter("derby"::equals).isPresent()) {
      errors.add("it is for PostgreSQL; Derby is upgraded at each start");
    } else if (errors.isEmpty() && settings.get("db.password").isEmpty()) {
      errors.add("JUSTONCE_DB_PASSWORD is not set, but must be the password for PostgreSQL");
    }
    if (!errors.isEmpty()) {
      throw StartFailure.ofSettings(errors);
    }
    try (WarClasses war = WarClasses.open(jar, "justonce-layers|postgres|flyway")) {
      return invokeCommand(war.loader(), settings, sqlOnly);
    } catch (IOException | ReflectiveOperationException e) {
      throw new StartFailure(e.toString());
    }
  }

  /** Calls MigrateCommand, and reads a failure's message while the class loader is still open. */
  private static String invokeCommand(ClassLoader classLoader, Settings settings, boolean sqlOnly)
      throws ReflectiveOperationException, StartFailure {
    try {
      return (String)
          classLoader
              .loadClass("org.justonce.node.schema.MigrateCommand")
              .getMethod("run", CheckSettings.class, boolean.class)
              .invoke(null, settings.withoutServer(), sqlOnly);
    } catch (InvocationTargetException e) {
      throw new StartFailure(String.valueOf(e.getCause().getMessage()));
    }
  }
}
