package org.justonce.it.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.justonce.fixture.Folders;

/** The folder of a Payara Micro that runs the service, started by the script that users run. */
final class PayaraHome implements ServerHome {
  private final Path root;
  private final String jvmOptions;

  PayaraHome(ServerSetup setup) throws IOException {
    root = ServerFolder.ofTests().resolve(setup.name());
    jvmOptions = String.join(" ", setup.jvmOptions());
    Folders.delete(root);
    Files.createDirectories(root);
    Files.createSymbolicLink(root.resolve("payara-micro.jar"), BuildOutput.payaraMicroJar());
    Files.copy(setup.application().war(), root.resolve(setup.application().fileName()));
  }

  @Override
  public List<String> command() {
    return List.of(
        "sh",
        BuildOutput.serverSetupFolder().resolve("payara/start.sh").toString(),
        root.toString());
  }

  @Override
  public Map<String, String> environment() {
    return Map.of("JUSTONCE_HTTP_HOST", "127.0.0.1", "JAVA_OPTS", jvmOptions);
  }

  @Override
  public Path consoleLog() {
    return root.resolve("console.log");
  }

  @Override
  public Path serverLog() {
    return consoleLog();
  }

  /** Payara logs this for each command of the script that fails, such as the deployment. */
  @Override
  public String startFailureText() {
    return "Boot Command ";
  }

  @Override
  public List<String> warningsAndErrors() throws IOException {
    return Files.readString(serverLog())
        .lines()
        .filter(line -> !line.contains(FAILED_DELIVERY_WARNING))
        .filter(line -> line.contains("] [WARNING] [") || line.contains("] [SEVERE] ["))
        .toList();
  }
}
