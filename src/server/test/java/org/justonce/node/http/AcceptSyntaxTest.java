package org.justonce.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AcceptSyntaxTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "*/*",
        "application/json;q=1, text/*;q=0.5;level=1,*/*; Q = 0.001",
        "a/b;quality=9",
        "a/b;x=q",
        "q;x=1"
      })
  void aWeightIsFromZeroToOne(String accept) {
    assertThat(AcceptSyntax.hasValidWeights(accept)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a/b;q=2",
        "a/b;q=",
        "a/b;q",
        "a/b;q;x=1",
        "a/b;Q , c/d",
        "a/b;q=0.5;q=x",
        "a/b;\u0001q=x",
        "a/b;q\u001f=x",
        "a/b;q=\"1\""
      })
  void whateverElseStandsWhereAWeightWouldIsRefused(String accept) {
    assertThat(AcceptSyntax.hasValidWeights(accept)).isFalse();
  }
}
