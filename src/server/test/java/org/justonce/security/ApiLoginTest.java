package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of the bearer token in an Authorization header. */
class ApiLoginTest {

  @ParameterizedTest
  @ValueSource(strings = {"Bearer ", "bearer ", " BEARER   "})
  void theBearerSchemeIgnoresCaseAndSurroundingSpaces(String scheme) {
    assertThat(token(scheme + "aZ09._~+/-== ")).isEqualTo("aZ09._~+/-==");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Bearer",
        "Bearer ",
        "Bearera",
        "Bearer\ta",
        "Basic a",
        "Bearer =",
        "Bearer a=b",
        "Bearer a b",
        "Bearer a,b",
        "Bearer a\u0080",
        "Bearer \u0161"
      })
  void aMalformedOrNonBearerHeaderHasNoToken(String header) {
    assertThat(token(header)).isNull();
  }

  @Test
  void aTokenHasAtMost255CharactersBeforeItsPadding() {
    assertThat(token("Bearer " + "a".repeat(255) + "=")).hasSize(256);
    assertThat(token("Bearer " + "a".repeat(256))).isNull();
  }

  private static String token(String header) {
    return ApiLogin.bearerToken(List.of(header));
  }
}
