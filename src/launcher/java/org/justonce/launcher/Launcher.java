package org.justonce.launcher;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.justonce.setting.CheckReport;

/** The commands of the executable jar. If the start fails, the last line of output says why. */
public final class Launcher {

  private static final String USAGE =
      """
      Usage: java -jar justonce-server.jar [check | migrate [--sql] | --version | --help]

        check          tests the settings, the database and the broker, and changes nothing
        migrate        creates or upgrades the tables in PostgreSQL, and ends
        migrate --sql  prints the SQL for that, and changes nothing

      Settings are environment variables. The first ones:
        JUSTONCE_BOOTSTRAP_OPS_KEY  the first operator's key: 32 or more random letters and digits
        JUSTONCE_DATA_DIR           the folder for data and logs (justonce-data)
        JUSTONCE_HTTP_PORT          the port, on 127.0.0.1 unless JUSTONCE_HTTP_HOST is set (9080)
        JUSTONCE_DB_HOST            PostgreSQL in place of the embedded database,
        JUSTONCE_DB_PASSWORD        with the database and the user justonce""";

  private static final String NAME_AND_VERSION =
      "Justonce " + Launcher.class.getPackage().getImplementationVersion();

  private Launcher() {}

  /** Exits with 78 for wrong settings, 1 for other start failures, else as the server did. */
  public static void main(String[] arguments) throws InterruptedException, URISyntaxException {
    String command = String.join(" ", arguments);
    Path jar = Path.of(Launcher.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try {
      Settings settings = Settings.of(System.getenv(), System.getProperties());
      if (command.equals("check")) {
        System.exit(check(jar, settings));
      }
      SettingRules.unknownVariables(settings)
          .forEach(name -> System.err.println("Justonce does not know the setting " + name));
      switch (command) {
        case "" -> System.exit(run(jar, settings));
        case "migrate", "migrate --sql" -> {
          System.out.writeBytes(
              Migration.run(jar, settings, arguments.length > 1).getBytes(StandardCharsets.UTF_8));
          if (System.out.checkError()) {
            throw new StartFailure("its output cannot be written");
          }
          System.exit(0);
        }
        case "--version" -> System.out.println(NAME_AND_VERSION);
        case "--help", "-h" -> System.out.println(USAGE);
        default -> {
          System.err.println("Justonce does not know the command " + command);
          System.out.println(USAGE);
          System.exit(StartFailure.EXIT_BAD_SETTINGS);
        }
      }
    } catch (StartFailure e) {
      System.err.println(
          "Justonce did not "
              + (command.isEmpty() ? "start" : arguments[0])
              + ": "
              + e.getMessage());
      System.exit(e.exitStatus());
    }
  }

  private static int check(Path jar, Settings settings) throws StartFailure {
    CheckReport report = new CheckReport(System.out::println);
    // Justonce's own warnings become lines of the report. The libraries' logs would repeat
    // failures.
    Handler warnings = new ConsoleHandler();
    warnings.setLevel(Level.WARNING);
    warnings.setFilter(
        line -> {
          if (String.valueOf(line.getLoggerName()).startsWith("org.justonce.")) {
            report.warn("log", line.getMessage());
          }
          return false;
        });
    LogManager.getLogManager().reset();
    Logger.getLogger("").addHandler(warnings);
    // Java 25 would print a warning when the broker's client uses sun.misc.Unsafe.
    System.setProperty("io.netty.noUnsafe", "true");
    try (WarClasses war = WarClasses.open(jar, "(?!derby|primefaces)")) {
      int status = CheckCommand.run(settings, war.loader(), report);
      System.out.println(
          status == 0 ? "No check failed" : "Failed checks: " + report.failureCount());
      return status;
    } catch (IOException e) {
      throw new StartFailure(e.toString());
    }
  }

  private static int run(Path jar, Settings settings) throws StartFailure, InterruptedException {

    StartCheck.verify(settings);
    try (DataFolder folder = DataFolder.open(settings)) {
      String readyMessage = readyMessage(settings, folder);
      folder.unpack(jar);
      System.err.println(NAME_AND_VERSION + " is starting");
      Optional<ClassArchive> classes = ClassArchive.of(folder);
      List<String> sharing = classes.isPresent() ? classes.get().prepareStart() : List.of();
      ServerProcess server = ServerProcess.start(jar, folder, settings, sharing, System.out);
      if (server.awaitStart()) {
        folder.recordDatabaseKind();
        folder.restrictStorePermissions();
        System.err.println(readyMessage);
        classes.ifPresent(archive -> archive.writeInBackground(System.err));
      }
      return server.awaitExit();
    } catch (IOException e) {
      throw new StartFailure(DataFolderCheck.notWritableMessage(settings, e.toString()));
    }
  }

  private static String readyMessage(Settings settings, DataFolder folder) {
    String readyMessage =
        "Justonce is ready at %s; database: %s, broker: %s, data and logs: %s"
            .formatted(
                settings.address(),
                settings.databaseKind(),
                settings.brokerKind(),
                settings.dataFolder());
    return folder.isNew()
            && settings.get("oidc.issuer").isEmpty()
            && settings.get("bootstrap.ops-key").isEmpty()
            && settings.get("dev-data").filter(Boolean::parseBoolean).isEmpty()
        ? readyMessage + ". A new database lets nobody in: start with JUSTONCE_BOOTSTRAP_OPS_KEY"
        : readyMessage;
  }
}
