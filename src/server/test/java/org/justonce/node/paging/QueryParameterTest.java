package org.justonce.node.paging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.ProblemException;

class QueryParameterTest {

  @ParameterizedTest
  @ValueSource(strings = {"tx 1", " tx 1", "tx 1  ", "\ttx 1\r\n"})
  void whitespaceAroundAStringIsIgnored(String value) {
    assertThat(QueryParameter.text("providerRef", value)).isEqualTo("tx 1");
  }

  @Test
  void whitespaceAroundATimeIsIgnored() {
    assertThat(TimeParameter.instant("createdAfter", " 2026-01-01T00:00:00Z "))
        .isEqualTo(Instant.parse("2026-01-01T00:00:00Z"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "\n"})
  void aBlankValueCountsAsAbsent(String value) {
    assertThat(QueryParameter.text("providerRef", value)).isNull();
    assertThat(TimeParameter.instant("createdAfter", value)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1969-12-31", "9999-12-31", "+999999999-12-31"})
  void aDayOutOfRangeIsToldTheRange(String day) {
    assertThatThrownBy(() -> TimeParameter.day("to", day))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e ->
                assertThat(e.problem().detail())
                    .isEqualTo("'to' must be from 1970-01-01 to 9999-12-30."));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\tb", "a\0b", "\0", "\ud800"})
  void controlCharactersAndLoneSurrogatesAreRejected(String value) {
    assertThatThrownBy(() -> QueryParameter.text("providerRef", value))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> assertThat(e.problem().detail()).startsWith("'providerRef' must not contain"));
  }
}
