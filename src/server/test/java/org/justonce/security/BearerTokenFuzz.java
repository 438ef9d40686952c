package org.justonce.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.List;

/** What somebody sends in place of an API key. */
class BearerTokenFuzz {

  @FuzzTest(maxDuration = "1m")
  void aTokenIsTheEndOfTheOnlyHeaderOrThereIsNone(byte[] data) {
    String header = new String(data, ISO_8859_1);
    assertThat(ApiLogin.bearerToken(List.of(header, header))).isNull();
    String token = ApiLogin.bearerToken(List.of(header));
    if (token != null) {
      assertThat(token).matches("[!-~]+");
      assertThat(header.strip()).endsWith(" " + token);
      assertThat(ApiLogin.bearerToken(List.of("Bearer " + token))).isEqualTo(token);
    }
  }
}
