package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.dialect.SqlQuery;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.fixture.Transactions;

/**
 * Tests that an event's text is stored and sent unchanged, or else rejected when it is appended.
 */
@OnEachDatabase
class OutboxTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final JsonObject NO_DATA = JsonValue.EMPTY_JSON_OBJECT;

  private final String stream = UUID.randomUUID().toString();
  private Transactions transactions;
  private Outbox outbox;

  @BeforeEach
  void use(TestDatabase database) {
    transactions = new Transactions(database);
    outbox = TestedMessaging.outbox(transactions);
  }

  private void commit(Runnable work) {
    transactions.commit(
        () -> {
          work.run();
          return true;
        });
  }

  private static JsonObject nested(String name, String value) {
    return JSON.createObjectBuilder()
        .add("lines", JSON.createArrayBuilder().add(JSON.createObjectBuilder().add(name, value)))
        .build();
  }

  private void assertRejectedInEachForm(String itsStream, String type, JsonObject data) {
    for (Runnable append :
        List.<Runnable>of(
            () -> outbox.append(itsStream, 1, type, NOW, data),
            () -> outbox.appendTo("queue:billing", itsStream, 1, type, NOW, data),
            () -> outbox.appending(Outbox.event(itsStream, 1, type, NOW, data)))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> commit(append))
          .withMessageContaining("half a surrogate pair");
    }
  }

  @ParameterizedTest(name = "[{index}]")
  @ValueSource(strings = {"\ud83d", "\ude00", "a\ud83db", "\ude00\ud83d"})
  void halfASurrogatePairIsRejectedInEachStringOfAnEvent(String broken) {
    assertRejectedInEachForm(stream + broken, "item.stocked", NO_DATA);
    assertRejectedInEachForm(stream, broken, NO_DATA);
    assertRejectedInEachForm(stream, "item.stocked", nested(broken, "tea"));
    assertRejectedInEachForm(stream, "item.stocked", nested("name", broken));
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> commit(() -> outbox.appendTo("queue:" + broken, stream, 1, "a", NOW, NO_DATA)));
  }

  @Test
  void aStreamOrTypeThatIsTooLongAndARepeatedNumberAreRejectedAtTheCall() {
    commit(() -> outbox.append(stream, 1, "a".repeat(64), NOW, NO_DATA));
    Map.<String, Runnable>of(
            "64 characters, unlike ss", () -> outbox.append("s".repeat(65), 1, "a", NOW, NO_DATA),
            "64 characters, unlike tt",
                () -> outbox.append(stream, 2, "t".repeat(65), NOW, NO_DATA),
            "the number 1", () -> outbox.append(stream, 1, "a", NOW, NO_DATA))
        .forEach(
            (reason, append) ->
                assertThatIllegalArgumentException()
                    .isThrownBy(() -> commit(append))
                    .withMessageContaining(reason));
  }

  @Test
  void wholePairsAndControlCharactersAreStoredUnchanged() {
    JsonObject data = nested("😀", "\0\uffff😀");
    commit(() -> outbox.append(stream + "😀", 1, "😀", NOW, data));
    SqlQuery<String> payload =
        new SqlQuery<>("SELECT payload FROM outbox WHERE stream = ?", row -> row.getString(1));
    assertThat(transactions.commit(() -> transactions.database.read(payload, stream + "😀")))
        .singleElement()
        .asString()
        .contains(data.toString());
  }

  @Test
  void anEventBeyondTheLimitsOfTheJsonParserCanBeSent() {
    JsonObject deep = NO_DATA;
    for (int i = 0; i < 1_001; i++) {
      deep = JSON.createObjectBuilder().add("a", deep).build();
    }
    JsonObject longNumber =
        JSON.createObjectBuilder().add("n", new BigDecimal("1".repeat(1_200))).build();
    for (JsonObject data : List.of(deep, longNumber)) {
      WaitingEvent event = Outbox.event(stream, 1, "item.stocked", NOW, data);
      assertThat(event.to("events", event.id()).body()).isEqualTo(event.payload());
    }
  }
}
