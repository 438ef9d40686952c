package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.justonce.it.rig.BuildOutput;

/** Reads {@code compose.yaml} with the passwords of {@code .env}, as far as the example needs. */
public final class ComposeFile {

  /** Does what the documentation of the image {@code apache/artemis} says of its entry point. */
  private static final String ARTEMIS_ENTRY_POINT =
      """
      if [ ! -e etc/broker.xml ]; then
        "$DISTRIBUTION/bin/artemis" create --silent --require-login --no-web $EXTRA_ARGS \
          --user "$ARTEMIS_USER" --password "$ARTEMIS_PASSWORD" .
        cp etc-override/* etc
      fi
      exec bin/artemis "$@"
      """;

  private static final Pattern REQUIRED_VARIABLE = Pattern.compile("\\$\\{(\\w+):\\?}");

  final Map<String, String> passwords;
  private final Path folder;
  private final JsonNode root;

  public ComposeFile(Path folder) throws IOException {
    this.folder = folder;
    passwords = readVariables(".env");
    String text =
        REQUIRED_VARIABLE
            .matcher(Files.readString(folder.resolve("compose.yaml")))
            .replaceAll(variable -> passwords.get(variable.group(1)));
    assertThat(text).doesNotContain("$");
    root = new YAMLMapper().readTree(text);
  }

  private Map<String, String> readVariables(String file) throws IOException {
    Map<String, String> variables = new HashMap<>();
    for (String line : Files.readAllLines(folder.resolve(file))) {
      String[] nameAndValue = line.split("=", 2);
      variables.put(nameAndValue[0], nameAndValue[1]);
    }
    return variables;
  }

  /** Returns the list at a path below {@code services}, such as {@code artemis/entrypoint}. */
  List<String> list(String path) {
    List<String> values = new ArrayList<>();
    root.at("/services/" + path).forEach(value -> values.add(value.asText()));
    return values;
  }

  public Map<String, String> environment(String service) throws IOException {
    Map<String, String> variables = new HashMap<>();
    for (String file : list(service + "/env_file")) {
      variables.putAll(readVariables(file));
    }
    for (var variable : root.at("/services/" + service + "/environment").properties()) {
      variables.put(variable.getKey(), variable.getValue().asText());
    }
    return variables;
  }

  /** Fills a folder that stands for the broker's container, and returns the command to run. */
  public List<String> prepareBroker(Path container) throws IOException {
    mountFiles("artemis", container);
    Path entryPoint = Files.writeString(container.resolve("run.sh"), ARTEMIS_ENTRY_POINT);
    return list("artemis/entrypoint").stream()
        .map(word -> word.replace("/docker-run.sh", "bash -e " + entryPoint))
        .toList();
  }

  /** The broker's variables, with which it listens on this port of loopback. */
  public Map<String, String> brokerEnvironment(int port) throws IOException {
    Map<String, String> variables = environment("artemis");
    variables.replaceAll((name, value) -> value.replace("0.0.0.0", "127.0.0.1"));
    variables.put("DISTRIBUTION", BuildOutput.artemisHome().toString());
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("JAVA_ARGS", "-XX:TieredStopAtLevel=1 -Djustonce.broker.port=" + port);
    return variables;
  }

  /** Writes the service's configs and mounted files below a folder that stands for its root. */
  void mountFiles(String service, Path container) throws IOException {
    for (JsonNode config : root.at("/services/" + service + "/configs")) {
      String content = root.at("/configs/" + config.get("source").asText() + "/content").asText();
      write(container, config.get("target").asText(), content);
    }
    for (String volume : list(service + "/volumes")) {
      String[] sourceAndTarget = volume.split(":", -1);
      if (volume.startsWith("./")) {
        write(container, sourceAndTarget[1], Files.readString(folder.resolve(sourceAndTarget[0])));
      }
    }
  }

  private static void write(Path container, String path, String content) throws IOException {
    Path file = container.resolve(path.substring(1));
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }
}
