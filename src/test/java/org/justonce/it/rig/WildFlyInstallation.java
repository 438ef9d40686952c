package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.justonce.fixture.ProcessEnd;
import org.justonce.text.Sha256;

/** The WildFly distribution, set up by the same script that users run. */
final class WildFlyInstallation {

  private WildFlyInstallation() {}

  /** Returns the server's folder, after running the setup script if its inputs have changed. */
  static synchronized Path home() throws IOException {
    Path home = BuildOutput.distribution("wildfly");
    Path marker = home.resolve("set-up");
    String fingerprint = fingerprint();
    if (!Files.exists(marker) || !Files.readString(marker).equals(fingerprint)) {
      Files.deleteIfExists(marker);
      Files.deleteIfExists(home.resolve("standalone/configuration/justonce.xml"));
      runSetupScript(home);
      Files.writeString(marker, fingerprint);
    }
    return home;
  }

  private static String fingerprint() throws IOException {
    StringBuilder inputs = new StringBuilder();
    try (Stream<Path> scripts = Files.list(BuildOutput.serverSetupFolder().resolve("wildfly"));
        Stream<Path> libraries = Files.list(BuildOutput.serverSetupFolder())) {
      for (Path script : scripts.sorted().toList()) {
        inputs.append(Files.readString(script));
      }
      for (Path library : libraries.filter(Files::isRegularFile).sorted().toList()) {
        inputs.append(Files.size(library));
      }
    }
    return Sha256.hex(inputs.toString());
  }

  private static void runSetupScript(Path home) throws IOException {
    Path script = BuildOutput.serverSetupFolder().resolve("wildfly/setup.sh");
    ProcessBuilder builder =
        new ProcessBuilder("sh", script.toString(), home.toString()).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process program = builder.start();
    program.getOutputStream().close();
    String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    ProcessEnd.await(program);
    assertThat(program.exitValue()).as(output).isZero();
  }
}
