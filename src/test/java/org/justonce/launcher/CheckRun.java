package org.justonce.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.justonce.fixture.Ports;
import org.justonce.setting.CheckReport;

/** The result of the {@code check} command, run in the test's JVM. */
record CheckRun(int status, List<String> lines) {

  /** Runs the command with a free HTTP port. Later settings replace earlier ones. */
  static CheckRun of(Path dataFolder, List<String> baseSettings, String... namesAndValues) {
    List<String> all =
        new ArrayList<>(List.of("data.dir", dataFolder.toString(), "http.port", "" + Ports.free()));
    all.addAll(baseSettings);
    all.addAll(List.of(namesAndValues));
    List<String> lines = new ArrayList<>();
    int status =
        CheckCommand.run(
            settings(all.toArray(String[]::new)),
            CheckRun.class.getClassLoader(),
            new CheckReport(lines::add));
    return new CheckRun(status, lines);
  }

  private static Settings settings(String... namesAndValues) {
    Map<String, String> environment = new HashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      environment.put(Settings.variable(namesAndValues[i]), namesAndValues[i + 1]);
    }
    return Settings.of(environment, new Properties());
  }

  List<String> lines(String result) {
    return lines.stream()
        .filter(line -> line.startsWith(result))
        .map(line -> line.substring(result.length()).strip())
        .toList();
  }

  /** Asserts that nothing has failed, and returns the output. */
  String passed() {
    assertThat(lines("FAILED")).isEmpty();
    assertThat(status).isZero();
    return String.join("\n", lines);
  }

  /** Asserts that exactly one check has failed, and returns its line. */
  String failure() {
    assertThat(lines("FAILED")).as("%s", lines).hasSize(1);
    assertThat(status).isNotZero();
    return lines("FAILED").get(0);
  }
}
