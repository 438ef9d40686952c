package org.justonce.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ShownOnceTest {

  private static final JsonObject ANSWER =
      Json.createObjectBuilder()
          .add("id", "1")
          .add("key", "secret-\u20ac")
          .add("pins", Json.createArrayBuilder().add(1234))
          .add("name", "Gr\u00fc\u00dfe")
          .build();

  private static String shown(ShownOnce answer) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    answer.write(bytes);
    return bytes.toString(UTF_8);
  }

  private static String recorded(ShownOnce answer) {
    return new String(answer.recorded(), UTF_8);
  }

  @Test
  void theFirstAnswerShowsEverythingAndSaysThatItIsTheFirst() throws IOException {
    assertThat(shown(ShownOnce.of(ANSWER, "key")))
        .isEqualTo(
            "{\"id\":\"1\",\"key\":\"secret-\u20ac\",\"pins\":[1234],\"name\":\"Gr\u00fc\u00dfe\",\"shown\":false}");
  }

  @Test
  void theRecordHasNullInPlaceOfASecretAndSaysThatItWasShown() {
    assertThat(recorded(ShownOnce.of(ANSWER, "key")))
        .isEqualTo(
            "{\"id\":\"1\",\"key\":null,\"pins\":[1234],\"name\":\"Gr\u00fc\u00dfe\",\"shown\":true}");
  }

  @Test
  void thereMayBeSeveralSecretsOfAnyType() throws IOException {
    ShownOnce answer = ShownOnce.of(ANSWER, "pins", "key");
    assertThat(recorded(answer))
        .contains("\"key\":null", "\"pins\":null")
        .doesNotContain("secret", "1234");
    assertThat(shown(answer)).contains("secret", "1234");
  }

  @Test
  void noTextOfItNamesASecret() {
    assertThat(ShownOnce.of(ANSWER, "key").toString()).contains("key").doesNotContain("secret");
  }

  @Test
  void anAnswerWithoutTheSecretOrWithAWordOfItsOwnAboutItIsRefusedWithoutItsValues() {
    JsonObject told = Json.createObjectBuilder(ANSWER).add("shown", true).build();
    assertThatThrownBy(() -> ShownOnce.of(ANSWER, "token"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> ShownOnce.of(ANSWER)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> ShownOnce.of(told, "key"))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
