package org.justonce.it.rig;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node shows of itself at {@code /metrics}.
 *
 * @param values by name and labels, as {@code name{label=value,…}}; labels in their order by name
 */
public record Metrics(Map<String, Double> values) {

  private static final Pattern LINE =
      Pattern.compile("(?m)^((?:justonce|connectionpool)_\\w+)(?:\\{([^}]*)})? (\\S+)$");

  /** Reads them, without logging in. */
  public static Metrics of(Site site) {
    Answer answer = site.as(null).get("/metrics").send();
    if (answer.status() != 200) {
      throw new IllegalStateException(answer.summary());
    }
    Map<String, Double> values = new TreeMap<>();
    Matcher line = LINE.matcher(answer.text());
    while (line.find()) {
      values.put(line.group(1) + labels(line.group(2)), Double.valueOf(line.group(3)));
    }
    return new Metrics(values);
  }

  private static String labels(String text) {
    TreeMap<String, String> labels = new TreeMap<>();
    if (text != null) {
      for (String label : text.split(",")) {
        String[] parts = label.split("=");
        labels.put(parts[0], parts[1].replace("\"", ""));
      }
    }
    labels.remove("mp_scope");
    return labels.toString().replace(" ", "");
  }

  public static String outcome(String layer, String outcome) {
    return "justonce_outcomes_total{layer=" + layer + ",outcome=" + outcome + "}";
  }

  /** The figure of this name and these labels. */
  public double value(String name) {
    Double value = values.get(name.endsWith("}") ? name : name + "{}");
    if (value == null) {
      throw new IllegalArgumentException(name + " is not among " + values.keySet());
    }
    return value;
  }

  /** By how much outcomes have grown; those that have not are left out. */
  public Map<String, Integer> outcomesSince(Metrics before) {
    return countsSince(before, "justonce_outcomes_total");
  }

  /** By how much the figures of this name have grown; those that have not are left out. */
  public Map<String, Integer> countsSince(Metrics before, String figure) {
    Map<String, Integer> grown = new TreeMap<>();
    values.forEach(
        (name, value) -> {
          int more = (int) (value - before.values.getOrDefault(name, 0.0));
          if (name.startsWith(figure + "{") && more != 0) {
            grown.put(name, more);
          }
        });
    return grown;
  }
}
