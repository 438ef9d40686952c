package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.justonce.fixture.Folders;
import org.justonce.fixture.Ports;
import org.postgresql.Driver;

/** The folders and the start command of a WildFly server with its own base folder. */
public final class WildFlyHome implements ServerHome {
  private final Path root;
  private final List<String> command = new ArrayList<>();

  WildFlyHome(ServerSetup setup) throws IOException {
    this(setup, WildFlyInstallation.home(), "justonce.xml");
  }

  /** Uses WildFly's default configuration, and deploys the application's configuration files. */
  public static WildFlyHome withDefaults(ServerSetup setup) throws IOException {
    return withDefaults(setup, "standalone.xml");
  }

  /** Like {@link #withDefaults(ServerSetup)}, with WildFly's built-in broker. */
  public static WildFlyHome withMessaging(ServerSetup setup) throws IOException {
    WildFlyHome home = withDefaults(setup, "standalone-full.xml");
    Path file = home.root.resolve("configuration/standalone-full.xml");
    Files.writeString(
        file, Files.readString(file).replace("port=\"3528\"", "port=\"" + Ports.free() + "\""));
    return home;
  }

  private static WildFlyHome withDefaults(ServerSetup setup, String configuration)
      throws IOException {
    WildFlyHome home = new WildFlyHome(setup, BuildOutput.distribution("wildfly"), configuration);
    home.command.add("-Djboss.http.port=" + setup.httpPort());
    home.command.add("-Djboss.https.port=" + Ports.free());
    setup.settings().forEach((name, value) -> home.command.add("-D" + name + "=" + value));
    Path deployments = home.root.resolve("deployments");
    Files.copy(TicketsArchive.jarOf(Driver.class).toPath(), deployments.resolve("postgresql.jar"));
    for (Path file : setup.application().configuration()) {
      Files.copy(file, deployments.resolve(file.getFileName()));
    }
    return home;
  }

  private WildFlyHome(ServerSetup setup, Path home, String configuration) throws IOException {
    root = ServerFolder.ofTests().resolve(setup.name());
    Folders.delete(root);
    ServerFolder.copy(home.resolve("standalone/configuration"), root.resolve("configuration"));
    Files.copy(
        setup.application().war(),
        Files.createDirectories(root.resolve("deployments"))
            .resolve(setup.application().fileName()));

    // Run java directly, since killing standalone.sh would leave the server running.
    command.addAll(
        List.of(
            "sh", "-c", ". \"$0\"; exec \"$@\"", home.resolve("bin/standalone.conf").toString()));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(setup.jvmOptions());
    for (String openedPackage :
        List.of(
            "lang",
            "lang.invoke",
            "lang.reflect",
            "io",
            "net",
            "security",
            "util",
            "util.concurrent")) {
      command.add("--add-opens=java.base/java." + openedPackage + "=ALL-UNNAMED");
    }
    command.addAll(
        List.of(
            "-Duser.timezone=UTC",
            "-Djava.net.preferIPv4Stack=true",
            "-Dorg.jboss.boot.log.file=" + serverLog(),
            "-Dlogging.configuration=" + root.resolve("configuration/logging.properties").toUri(),
            "-jar",
            home.resolve("jboss-modules.jar").toString(),
            "-mp",
            home.resolve("modules").toString(),
            "org.jboss.as.standalone",
            "-Djboss.home.dir=" + home,
            "-Djboss.server.base.dir=" + root,
            "-Djboss.management.http.port=" + Ports.free(),
            "--server-config=" + configuration));
  }

  @Override
  public List<String> command() {
    return command;
  }

  @Override
  public Map<String, String> environment() {
    return Map.of("JUSTONCE_HTTP_HOST", "127.0.0.1");
  }

  @Override
  public Path consoleLog() {
    return root.resolve("console.log");
  }

  @Override
  public Path serverLog() {
    return root.resolve("log/server.log");
  }

  @Override
  public String startFailureText() {
    return "WFLYSRV0026";
  }

  @Override
  public void hotDeploy(Path war) {
    try {
      Path stagedWar = Files.copy(war, root.resolve(war.getFileName()));
      Files.move(
          stagedWar,
          root.resolve("deployments").resolve(war.getFileName()),
          StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<String> warningsAndErrors() throws IOException {
    return Files.readString(serverLog())
        .lines()
        .filter(line -> !line.contains(FAILED_DELIVERY_WARNING))
        .filter(line -> line.matches("\\S+ \\S+ (WARN|WARNING|ERROR|SEVERE) .*"))
        .toList();
  }
}
