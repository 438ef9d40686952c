package org.justonce.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostSyntaxTest {

  @ParameterizedTest
  @ValueSource(
      strings = {"", "shop.example", "a_b-c:9080", "a:", "127.0.0.1:80", "[::1]", "[::1]:80"})
  void aHostIsEmptyOrANameOrAddressWithAnOptionalPort(String host) {
    assertThat(HostSyntax.isOneHost(List.of(host), "HTTP/1.1")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a/b", "a:80/b", "a:b", "a:1:2", "a@b", "a b", "::1", "a[::1]", "[::1]/b", "\u00e9"
      })
  void aMalformedHostIsRejected(String host) {
    assertThat(HostSyntax.isOneHost(List.of(host), "HTTP/1.1")).isFalse();
  }
}
