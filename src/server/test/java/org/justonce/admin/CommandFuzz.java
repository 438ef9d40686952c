package org.justonce.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.justonce.text.SharedJson.JSON;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Consumer;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.command.PlaceOrder;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.text.StrictJson;

/** The commands of clients and operators, with any of their members made up, and some more. */
class CommandFuzz {

  private static final int MOST_OF_AN_ANSWER = 100_000;

  /** A right body, and what reads it. */
  private record Command(String body, Consumer<RequestDocument> reader) {}

  private static final List<Command> COMMANDS =
      List.of(
          new Command(
              "{\"currency\":\"EUR\",\"lines\":[{\"sku\":\"a\",\"quantity\":2}]}",
              PlaceOrder::read),
          new Command("{\"reason\":\"r\"}", Reason::read),
          new Command("{\"owner\":\"o\",\"reason\":\"r\"}", ReleaseRecord::read),
          new Command(
              "{\"client\":\"c\",\"tenant\":\"t\",\"roles\":[\"orders\"],\"reason\":\"r\"}",
              document -> CreateApiKey.read(document, "ops")),
          new Command(
              "{\"provider\":\"p\",\"providerRef\":\"r\",\"amountMinor\":5,\"currency\":\"EUR\",\"reason\":\"r\"}",
              document -> MarkOrderPaid.read(document, "order", "ops")),
          new Command(
              "{\"action\":\"apply\",\"note\":\"n\",\"orderId\":\"o\",\"providerRef\":\"r\",\"amountMinor\":5,\"currency\":\"EUR\"}",
              document -> ResolvePayment.read(document, "ops")),
          new Command(
              "{\"overlap\":\"PT1H\",\"reason\":\"r\"}",
              document -> RotateApiKey.read(document, "ops")),
          new Command(
              "{\"mode\":\"closed\",\"reason\":\"r\"}",
              document -> SetFailFast.read(document, "ops")));

  @FuzzTest(maxDuration = "1m")
  void aCommandIsTakenOrItsWrongMembersAreNamedInAShortAnswer(FuzzedDataProvider data)
      throws StrictJson.Malformed {
    Command command = data.pickValue(COMMANDS);
    JsonObject right = StrictJson.object(command.body());
    JsonObjectBuilder body = JSON.createObjectBuilder(right);
    int changes = data.consumeInt(0, 3);
    for (int i = 0; i < changes; i++) {
      body.add(name(data, right), value(data, 2));
    }
    try {
      command.reader().accept(new RequestDocument(body.build()));
    } catch (ProblemException e) {
      assertThat(changes).isPositive();
      look(e.problem());
    }
  }

  private static String name(FuzzedDataProvider data, JsonObject right) {
    return data.consumeInt(0, 4) == 0
        ? data.consumeString(200)
        : data.pickValue(List.copyOf(right.keySet()));
  }

  private static JsonValue value(FuzzedDataProvider data, int depth) {
    return switch (data.consumeInt(0, depth > 0 ? 6 : 3)) {
      case 0 -> JsonValue.NULL;
      case 1 ->
          JSON.createValue(
              new BigDecimal(BigInteger.valueOf(data.consumeLong()), data.consumeInt(-20, 20)));
      case 4 -> JSON.createObjectBuilder().add(data.consumeString(9), value(data, 0)).build();
      case 5 ->
          JSON.createObjectBuilder()
              .add("sku", value(data, 0))
              .add("quantity", value(data, 0))
              .build();
      case 6 -> {
        JsonArrayBuilder items = JSON.createArrayBuilder();
        for (int i = data.consumeInt(0, 120); i > 0; i--) {
          items.add(value(data, depth - 1));
        }
        yield items.build();
      }
      default -> JSON.createValue(data.consumeString(2000));
    };
  }

  private static void look(Problem problem) {
    assertThat(problem.status()).isEqualTo(422);
    assertThat(problem.errors()).hasSizeBetween(1, 100).doesNotHaveDuplicates();
    byte[] answer = problem.toBytes("");
    assertThat(answer).hasSizeLessThan(MOST_OF_AN_ANSWER);
    assertThatCode(() -> StrictJson.object(answer)).doesNotThrowAnyException();
  }
}
