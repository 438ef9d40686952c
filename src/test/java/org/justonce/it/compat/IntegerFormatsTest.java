package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Tests that the API declares large integers as int64, since generators default to 32 bits. */
class IntegerFormatsTest {

  private static final Pattern AMOUNT_OR_STOCK =
      Pattern.compile(".*/properties/(\\w+Minor|available|reserved|sold)");

  /** Matches the paths of integers that fit in 32 bits. A line's quantity is at most a million. */
  private static final Pattern INT32_PATH =
      Pattern.compile(
          """
          .*(Line|/lines/items)/properties/(quantity|returnedQuantity)
          |.*/properties/(status|sequence|priority|attempts?|tries|times|deliveryCount|redriven
            |durationMs|bodyBytes|payloadBytes|textLength|unreadable
            |row|headerRow|rowsRead|rowsApplied|made|changed|unchanged|wrong|skipped)""",
          Pattern.COMMENTS);

  /** An object in the API document, with its {@code $ref} resolved. */
  private record Node(String path, Map<?, ?> keywords) {

    boolean isInteger() {
      Object type = keywords.get("type");
      return type instanceof List<?> types ? types.contains("integer") : "integer".equals(type);
    }

    boolean fitsInt32() {
      boolean isBoundedParameter =
          path.contains("/parameters/") && keywords.get("maximum") instanceof Integer;
      return isBoundedParameter || INT32_PATH.matcher(path).matches();
    }

    boolean isInt64() {
      return isInteger() && "int64".equals(keywords.get("format"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"openapi.yaml", "asyncapi.yaml"})
  void everyAmountAndStockCountIsInt64(String document) throws IOException {
    assertThat(nodes(document))
        .filteredOn(node -> AMOUNT_OR_STOCK.matcher(node.path()).matches())
        .hasSizeGreaterThan(5)
        .filteredOn(node -> !node.isInt64())
        .extracting(Node::path)
        .isEmpty();
  }

  /** Catches an amount or count whose name {@link #AMOUNT_OR_STOCK} does not match. */
  @ParameterizedTest
  @ValueSource(strings = {"openapi.yaml", "asyncapi.yaml"})
  void everyOtherIntegerIsInt64OrKnownToBeSmall(String document) throws IOException {
    assertThat(nodes(document))
        .filteredOn(node -> node.isInteger() && !node.isInt64() && !node.fitsInt32())
        .extracting(Node::path)
        .isEmpty();
  }

  private static List<Node> nodes(String name) throws IOException {
    Map<?, ?> document =
        new Yaml(new SafeConstructor(new LoaderOptions()))
            .load(Files.readString(Path.of("src/server/resources/META-INF", name)));
    List<Node> nodes = new ArrayList<>();
    collect(document, "", document, nodes);
    return nodes;
  }

  private static void collect(Map<?, ?> document, String path, Object value, List<Node> nodes) {
    if (value instanceof Map<?, ?> object) {
      nodes.add(new Node(path, resolve(document, object)));
      object.forEach((name, field) -> collect(document, path + "/" + name, field, nodes));
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        collect(document, path + "/" + i, list.get(i), nodes);
      }
    }
  }

  /** Follows a {@code $ref}, and reduces a {@code oneOf} to its first non-null alternative. */
  private static Map<?, ?> resolve(Map<?, ?> document, Map<?, ?> object) {
    if (object.get("oneOf") instanceof List<?> choices) {
      return choices.stream()
          .map(choice -> resolve(document, (Map<?, ?>) choice))
          .filter(choice -> !"null".equals(choice.get("type")))
          .findFirst()
          .orElseThrow();
    }
    // A schema in the other document is checked there.
    if (!(object.get("$ref") instanceof String reference) || !reference.startsWith("#")) {
      return object;
    }
    Map<?, ?> target = document;
    for (String step : reference.substring("#/".length()).split("/", -1)) {
      target = (Map<?, ?>) target.get(step);
    }
    return target;
  }
}
