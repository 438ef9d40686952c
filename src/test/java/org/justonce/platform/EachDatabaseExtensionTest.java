package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the first tier and the landing tier together run a class once on each database. */
class EachDatabaseExtensionTest {

  interface WithLandingMethod {
    @Tag("landing")
    void slowTest();
  }

  @ParameterizedTest
  @CsvSource({
    "first, false, postgresql",
    "landing, false, derby",
    "landing, true, derby postgresql",
    "'', false, derby postgresql"
  })
  void aTierChoosesTheDatabases(String tier, boolean isLandingClass, String expected) {
    assertThat(EachDatabaseExtension.kinds(tier, isLandingClass))
        .containsExactly(expected.split(" ", -1));
  }

  @Test
  void aSingleMethodCannotMoveToTheLandingTier() {
    assertThatThrownBy(() -> EachDatabaseExtension.requireNoLandingMethod(WithLandingMethod.class))
        .hasMessageContaining("slowTest");
  }
}
