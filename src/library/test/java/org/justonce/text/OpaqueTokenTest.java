package org.justonce.text;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OpaqueTokenTest {

  private static Optional<Long> decode(String token) {
    return OpaqueToken.decode(
        token,
        parts -> parts.getJsonNumber(0).longValueExact(),
        number -> Json.createArrayBuilder().add(number).build());
  }

  @Test
  void whatWasEncodedIsReadAgain() {
    JsonArray parts = Json.createArrayBuilder().add(5).build();
    assertThat(decode(OpaqueToken.encode(parts))).contains(5L);
  }

  static Stream<String> others() {
    return Stream.of(
        "[".repeat(3000),
        "[" + "9".repeat(2000) + "]",
        "[1e999999999]",
        "[1e-999999999]",
        "[5] ",
        "[5][5]",
        "[5.0]",
        "{}");
  }

  /** However far beyond what the parser can take. */
  @ParameterizedTest
  @MethodSource("others")
  void nothingElseIsRead(String json) {
    byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
    assertThat(decode(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes))).isEmpty();
    assertThat(decode(json)).isEmpty();
  }
}
