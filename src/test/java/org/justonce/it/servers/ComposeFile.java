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

/** Reads {@code compose.yaml} with the passwords of {@code .env}, as far as the example needs. */
final class ComposeFile {

  private static final Pattern REQUIRED_VARIABLE = Pattern.compile("\\$\\{(\\w+):\\?}");

  final Map<String, String> passwords;
  private final Path folder;
  private final JsonNode root;

  ComposeFile(Path folder) throws IOException {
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

  Map<String, String> environment(String service) throws IOException {
    Map<String, String> variables = new HashMap<>();
    for (String file : list(service + "/env_file")) {
      variables.putAll(readVariables(file));
    }
    for (var variable : root.at("/services/" + service + "/environment").properties()) {
      variables.put(variable.getKey(), variable.getValue().asText());
    }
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
