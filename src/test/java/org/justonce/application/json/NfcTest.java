package org.justonce.application.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the normalization of strings to Unicode form NFC. */
class NfcTest {

  private static final String COMPOSED = "caf\u00e9";
  private static final String DECOMPOSED = "cafe\u0301";

  @ParameterizedTest
  @ValueSource(strings = {COMPOSED, DECOMPOSED})
  void composedAndDecomposedStringsNormalizeAlike(String text) {
    assertThat(Nfc.normalize(text)).isEqualTo(COMPOSED);
    assertThat(Nfc.storedForms(text)).containsExactly(COMPOSED, DECOMPOSED);
  }

  @Test
  void anAsciiStringHasOneStoredForm() {
    assertThat(Nfc.storedForms("tx-1")).containsExactly("tx-1");
  }
}
