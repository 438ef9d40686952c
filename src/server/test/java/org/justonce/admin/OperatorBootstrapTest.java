package org.justonce.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorBootstrapTest {

  private static final String SHORTEST = "0123456789abcdefghijKLMNOPQRST_-";

  @Test
  void aKeyOf32To255CharactersOfATokenIsUsableAndBlanksAroundItAreNoPartOfIt() {
    assertThat(OperatorBootstrap.usable(SHORTEST)).isEqualTo(SHORTEST);
    assertThat(OperatorBootstrap.usable(" " + SHORTEST + "\n")).isEqualTo(SHORTEST);
    assertThat(OperatorBootstrap.usable("a".repeat(255))).hasSize(255);
    assertThat(OperatorBootstrap.usable(SHORTEST + "==")).endsWith("==");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0123456789abcdefghijKLMNOPQRST_",
        "0123456789abcdefghij KLMNOPQRST_-",
        "0123456789abcdefghijKLMNOPQRST_\u00e9",
        "=0123456789abcdefghijKLMNOPQRST_-",
        "0123456789abcdefghij\"KLMNOPQRST_-"
      })
  void whatNoCallerCouldSendOrAnybodyGuessIsRefusedByItsSettingsNameAndNotByItsValue(String text) {
    assertThatThrownBy(() -> OperatorBootstrap.usable(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("justonce.bootstrap.ops-key must")
        .hasMessageNotContaining(text);
    assertThatThrownBy(() -> OperatorBootstrap.usable("a".repeat(256)))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
