package org.justonce.launcher;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the executable jar's database schema migration, without a server or a data folder. */
final class Migration {

  private static final String SERVER_JAR_ENTRIES =
      "wlp/dev/api/.*\\.jar|.*/lib/jdbc/postgres.*\\.jar|.*/apps/justonce\\.war";
  private static final String WAR_ENTRIES = "WEB-INF/(classes/.*|lib/(flyway|jackson).*)";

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
    try {
      Path folder = Files.createTempDirectory("justonce-migrate");
      try (URLClassLoader classLoader = new URLClassLoader(extractClassPath(jar, folder))) {
        Thread.currentThread().setContextClassLoader(classLoader);
        return invokeCommand(classLoader, settings, sqlOnly);
      } finally {
        DataFolder.delete(folder);
      }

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
              .loadClass("org.justonce.application.schema.MigrateCommand")
              .getMethod("run", String.class, String.class, String.class, boolean.class)
              .invoke(
                  null,
                  jdbcUrl(settings),
                  settings.get("db.user").orElse("justonce"),
                  settings.get("db.password").orElseThrow(),
                  sqlOnly);
    } catch (InvocationTargetException e) {
      throw new StartFailure(String.valueOf(e.getCause().getMessage()));
    }
  }

  /** Builds the JDBC URL, with the same defaults as liberty/db-postgres.xml. */
  private static String jdbcUrl(Settings settings) {
    return "jdbc:postgresql://%s:%s/%s?ApplicationName=justonce&targetServerType=primary&sslmode=%s%s"
        .formatted(
            settings.get("db.host").orElse("127.0.0.1"),
            settings.get("db.port").orElse("5432"),
            URLEncoder.encode(settings.get("db.name").orElse("justonce"), StandardCharsets.UTF_8),
            settings.get("db.ssl-mode").orElse("prefer"),
            settings
                .get("db.ssl-root-cert")
                .map(file -> "&sslrootcert=" + URLEncoder.encode(file, StandardCharsets.UTF_8))
                .orElse(""));
  }

  private static URL[] extractClassPath(Path jar, Path folder) throws IOException {
    List<Path> files = new ArrayList<>(DataFolder.extract(jar, SERVER_JAR_ENTRIES, folder));
    files.addAll(
        DataFolder.extract(
            folder.resolve("wlp/usr/servers/justonce/apps/justonce.war"), WAR_ENTRIES, folder));
    List<URL> classPath =
        new ArrayList<>(List.of(folder.resolve("WEB-INF/classes").toUri().toURL()));
    for (Path file : files) {
      if (file.toString().endsWith(".jar")) {
        classPath.add(file.toUri().toURL());
      }
    }
    return classPath.toArray(URL[]::new);
  }
}
