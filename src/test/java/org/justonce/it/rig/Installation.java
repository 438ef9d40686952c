package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.justonce.platform.Sha256;

/** Another server's distribution, set up by the script that users run. */
final class Installation {
  private final String name;
  private final String made;

  /**
   * @param made what the script makes, below the server's folder
   */
  Installation(String name, String made) {
    this.name = name;
    this.made = made;
  }

  /** Its folder. The script runs unless it has run since anything of it has changed. */
  synchronized Path home() throws IOException {
    Path home = BuildOutput.distribution(name);
    Path done = home.resolve("set-up");
    String wanted = fingerprint();
    if (!Files.exists(done) || !Files.readString(done).equals(wanted)) {
      Files.deleteIfExists(done);
      ServerFolder.delete(home.resolve(made));
      run(
          "sh",
          BuildOutput.servers().resolve(name + "/setup.sh").toString(),
          home.toString(),
          String.valueOf(Ports.free()));
      Files.writeString(done, wanted);
    }
    return home;
  }

  private String fingerprint() throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> scripts = Files.list(BuildOutput.servers().resolve(name));
        Stream<Path> libraries = Files.list(BuildOutput.servers())) {
      for (Path script : scripts.sorted().toList()) {
        all.append(Files.readString(script));
      }
      for (Path library : libraries.filter(Files::isRegularFile).sorted().toList()) {
        all.append(Files.size(library));
      }
    }
    return Sha256.hex(all.toString());
  }

  /** What a program of a server says; it must end well. */
  static String run(String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
    Process program = builder.start();
    program.getOutputStream().close();
    String said = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    ProcessEnd.await(program);
    assertThat(program.exitValue()).as(said).isZero();
    return said;
  }
}
