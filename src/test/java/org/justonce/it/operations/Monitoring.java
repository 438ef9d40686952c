package org.justonce.it.operations;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.it.rig.Metrics;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** What the dashboard and the alert rules of the documentation ask Prometheus for. */
final class Monitoring {

  private static final Path FOLDER = Path.of("src/docs/monitoring");

  /** A metric, with the condition on its labels. */
  private static final Pattern SELECTOR =
      Pattern.compile("\\b((?:justonce|connectionpool)_\\w+)(?:\\{([^}]*)})?");

  private static final Pattern EQUALITY = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  private Monitoring() {}

  /**
   * A series that must be there.
   *
   * @param name the metric's
   * @param labels that it has, those of Prometheus itself left out
   */
  record Series(String name, Map<String, String> labels) {

    boolean isAmong(Metrics metrics) {
      return metrics.values().keySet().stream()
          .filter(shown -> shown.startsWith(name + "{"))
          .anyMatch(
              shown ->
                  labels.entrySet().stream()
                      .allMatch(
                          label ->
                              shown
                                  .replaceAll("[{}]", ",")
                                  .contains("," + label.getKey() + "=" + label.getValue() + ",")));
    }
  }

  /** The expressions of the dashboard's panels. */
  static List<String> dashboard() {
    try (Reader file = Files.newBufferedReader(FOLDER.resolve("grafana-dashboard.json"));
        JsonReader json = Json.createReader(file)) {
      return json.readObject().getJsonArray("panels").getValuesAs(JsonObject.class).stream()
          .flatMap(panel -> panel.getJsonArray("targets").getValuesAs(JsonObject.class).stream())
          .map(target -> target.getString("expr"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The expressions of the alert rules. */
  static List<String> rules() {
    try (Reader file = Files.newBufferedReader(FOLDER.resolve("prometheus-rules.yml"))) {
      Map<String, List<Map<String, List<Map<String, String>>>>> rules =
          new Yaml(new SafeConstructor(new LoaderOptions())).load(file);
      return rules.get("groups").stream()
          .flatMap(group -> group.get("rules").stream())
          .map(rule -> rule.get("expr"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What an expression asks the application for. */
  static List<Series> series(String expression) {
    List<Series> series = new ArrayList<>();
    Matcher selector = SELECTOR.matcher(expression);
    while (selector.find()) {
      Map<String, String> labels = new TreeMap<>();
      Matcher equality = EQUALITY.matcher(selector.group(2) == null ? "" : selector.group(2));
      while (equality.find()) {
        labels.put(equality.group(1), equality.group(2));
      }
      series.add(new Series(selector.group(1), labels));
    }
    return series;
  }
}
