package org.justonce.node.json;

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

  /** Each of these Greek letters decomposes into four characters, the most that any letter does. */
  @Test
  void theLongestSpellingOfAStorableStringIsNormalized() {
    assertThat(Nfc.normalize("\u03b1\u0313\u0300\u0345".repeat(255)))
        .isEqualTo("\u1f82".repeat(255));
  }

  /** Sorting such accents takes quadratic time: minutes for the megabyte of one request. */
  @Test
  void aStringThatIsTooLongToStoreIsNotNormalized() {
    String accents = "a" + "\u0301".repeat(600) + "\u0323".repeat(600);

    assertThat(Nfc.normalize(accents)).isEqualTo(accents);
    assertThat(Nfc.storedForms(accents)).containsExactly(accents);
  }
}
