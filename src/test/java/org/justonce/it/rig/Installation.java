package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.justonce.platform.Sha256;

/** A WildFly or Payara distribution, set up by the same script that users run. */
final class Installation {
  private final String name;
  private final String pathCreatedByScript;

  /** The path, relative to the server's folder, is deleted before the setup script runs. */
  Installation(String name, String pathCreatedByScript) {
    this.name = name;
    this.pathCreatedByScript = pathCreatedByScript;
  }

  /** Returns the server's folder, after running the setup script if its inputs have changed. */
  synchronized Path home(Path jdk) throws IOException {
    Path home = BuildOutput.distribution(name);
    Path marker = home.resolve("set-up");
    String fingerprint = fingerprint();
    if (!Files.exists(marker) || !Files.readString(marker).equals(fingerprint)) {
      Files.deleteIfExists(marker);
      ServerFolder.delete(home.resolve(pathCreatedByScript));
      run(
          jdk,
          "sh",
          BuildOutput.serverSetupFolder().resolve(name + "/setup.sh").toString(),
          home.toString(),
          String.valueOf(Ports.free()));
      Files.writeString(marker, fingerprint);
    }
    return home;
  }

  private String fingerprint() throws IOException {
    StringBuilder inputs = new StringBuilder();
    try (Stream<Path> scripts = Files.list(BuildOutput.serverSetupFolder().resolve(name));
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

  /** Runs a command with that JDK, asserts that it succeeds, and returns its output. */
  static String run(Path jdk, String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", jdk.toString());
    // Payara's asadmin reads this variable instead.
    builder.environment().put("AS_JAVA", jdk.toString());
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
    Process program = builder.start();
    program.getOutputStream().close();
    String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    ProcessEnd.await(program);
    assertThat(program.exitValue()).as(output).isZero();
    return output;
  }
}
