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

/** A generated client keeps an integer in 32 bits, unless the document says {@code int64}. */
class IntegerFormatsTest {

  private static final Pattern AMOUNT_OR_STOCK =
      Pattern.compile(".*/properties/(\\w+Minor|available|reserved|sold)");

  /** The places of integers that never need more. The quantity of a line is at most a million. */
  private static final Pattern SMALL =
      Pattern.compile(
          """
          .*(Line|/lines/items)/properties/quantity
          |.*/properties/(status|sequence|priority|attempt|tries|times|deliveryCount|redriven
            |durationMs|bodyBytes|payloadBytes|textLength|unreadable
            |row|headerRow|rowsRead|rowsApplied|made|changed|unchanged|wrong|skipped)""",
          Pattern.COMMENTS);

  /** An object of the document, with what it refers to in place of a reference. */
  private record Node(String place, Map<?, ?> keywords) {

    boolean isInteger() {
      Object type = keywords.get("type");
      return type instanceof List<?> types ? types.contains("integer") : "integer".equals(type);
    }

    boolean isSmall() {
      boolean isBoundedParameter =
          place.contains("/parameters/") && keywords.get("maximum") instanceof Integer;
      return isBoundedParameter || SMALL.matcher(place).matches();
    }

    boolean isInt64() {
      return isInteger() && "int64".equals(keywords.get("format"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"openapi.yaml", "asyncapi.yaml"})
  void everyAmountAndStockCountIsInt64(String document) throws IOException {
    assertThat(nodes(document))
        .filteredOn(node -> AMOUNT_OR_STOCK.matcher(node.place()).matches())
        .hasSizeGreaterThan(10)
        .filteredOn(node -> !node.isInt64())
        .extracting(Node::place)
        .isEmpty();
  }

  /** So an amount or a count under a new name is found too. */
  @ParameterizedTest
  @ValueSource(strings = {"openapi.yaml", "asyncapi.yaml"})
  void everyOtherIntegerIsInt64OrKnownToBeSmall(String document) throws IOException {
    assertThat(nodes(document))
        .filteredOn(node -> node.isInteger() && !node.isInt64() && !node.isSmall())
        .extracting(Node::place)
        .isEmpty();
  }

  private static List<Node> nodes(String name) throws IOException {
    Map<?, ?> document =
        new Yaml(new SafeConstructor(new LoaderOptions()))
            .load(Files.readString(Path.of("src/main/resources/META-INF", name)));
    List<Node> nodes = new ArrayList<>();
    collect(document, "", document, nodes);
    return nodes;
  }

  private static void collect(Map<?, ?> document, String place, Object value, List<Node> nodes) {
    if (value instanceof Map<?, ?> object) {
      nodes.add(new Node(place, resolved(document, object)));
      object.forEach((name, field) -> collect(document, place + "/" + name, field, nodes));
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        collect(document, place + "/" + i, list.get(i), nodes);
      }
    }
  }

  /** Of a nullable schema, the part that is not null. */
  private static Map<?, ?> resolved(Map<?, ?> document, Map<?, ?> object) {
    if (object.get("oneOf") instanceof List<?> choices) {
      return choices.stream()
          .map(choice -> resolved(document, (Map<?, ?>) choice))
          .filter(choice -> !"null".equals(choice.get("type")))
          .findFirst()
          .orElseThrow();
    }
    if (!(object.get("$ref") instanceof String reference)) {
      return object;
    }
    Map<?, ?> target = document;
    for (String step : reference.substring("#/".length()).split("/", -1)) {
      target = (Map<?, ?>) target.get(step);
    }
    return target;
  }
}
