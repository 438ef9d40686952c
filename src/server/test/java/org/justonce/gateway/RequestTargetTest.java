package org.justonce.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.platform.ProblemException;

/** Tests how the gateway maps a request's path and query to the upstream service. */
class RequestTargetTest {

  @ParameterizedTest
  @CsvSource({
    "/gateway/shop, , '', /",
    "/gateway/shop, , /api, /api",
    "/gateway/shop/a%2Fb/.c/d../..., x=%20&y=|, /api, /api/a%2Fb/.c/d../...?x=%20&y=|",
    "/gateway/shop//a, '', '', //a?",
    "/gateway/shop/\u00c3\u00a4#, a b, '', /%C3%A4%23?a%20b",
    "/gateway/shop/\u20ac, , '', /%E2%82%AC"
  })
  void onlyUnsafeCharactersAreEncoded(String path, String query, String base, String expected) {
    assertThat(RequestTarget.parse(path, query).orElseThrow().resolveAgainst(base))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/..",
        "/../admin",
        "/%2e%2E/a",
        "/.%2e;x/a",
        "/a%2f..%2fb",
        "/a\\..\\b",
        "/%252e%252e/a",
        "/./a"
      })
  void aPathWithADotSegmentIsRejected(String path) {
    assertThatThrownBy(() -> RequestTarget.parse("/gateway/shop" + path, null))
        .isInstanceOf(ProblemException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/gateway",
        "/gateway/",
        "/gateway/Shop/a",
        "/gateway/shop@host/a",
        "/gateway;a/shop"
      })
  void aPathWithoutAValidRouteNameHasNoTarget(String path) {
    assertThat(RequestTarget.parse(path, null)).isEmpty();
  }
}
