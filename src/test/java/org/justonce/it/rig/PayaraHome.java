package org.justonce.it.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The folders and the start command of a Payara server with its own domain. */
final class PayaraHome implements ServerHome {
  private static final String DOMAIN = "glassfish/domains/justonce";
  private static final Installation INSTALLATION = new Installation("payara", DOMAIN);

  private final Path root;
  private final List<String> command = new ArrayList<>();

  PayaraHome(ServerSetup setup) throws IOException {
    Path jdk = Jdks.between(17, 21);
    Path home = INSTALLATION.home(jdk);
    root = ServerFolder.ofTests().resolve(setup.name());
    Path domain = root.resolve("justonce");
    ServerFolder.delete(root);
    ServerFolder.copy(home.resolve(DOMAIN), domain);
    Files.copy(
        setup.application().war(),
        domain.resolve("autodeploy").resolve(setup.application().fileName()));
    Path configuration = domain.resolve("config/domain.xml");
    Files.writeString(
        configuration,
        Files.readString(configuration)
            .replaceFirst(
                "(<network-listener(?=[^>]*name=\"admin-listener\")[^>]* port=\")[0-9]+",
                "$1" + Ports.free()));

    // Take the java command from a dry run, since killing asadmin would leave the server running.
    Installation.run(
            jdk,
            "bash",
            home.resolve("bin/asadmin").toString(),
            "start-domain",
            "--dry-run",
            "--verbose",
            "--domaindir",
            root.toString(),
            "justonce")
        .lines()
        .dropWhile(line -> !line.endsWith("/java"))
        .takeWhile(line -> !line.isBlank() && !line.startsWith("Command "))
        .forEach(command::add);
    command.set(command.indexOf("-read-stdin") + 1, "false");
    command.addAll(1, setup.jvmOptions());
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
    return root.resolve("justonce/logs/server.log");
  }

  @Override
  public String startFailureText() {
    return "Autodeploy failed";
  }

  @Override
  public List<String> warningsAndErrors() throws IOException {
    return Files.readString(serverLog())
        .lines()
        .filter(line -> !line.contains(FAILED_DELIVERY_WARNING))
        .filter(line -> line.contains("] [WARNING] [") || line.contains("] [SEVERE] ["))
        .toList();
  }

  @Override
  public boolean hasDeployed() {
    return Files.exists(root.resolve("justonce/autodeploy/justonce.war_deployed"));
  }
}
