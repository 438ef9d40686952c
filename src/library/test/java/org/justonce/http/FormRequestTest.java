package org.justonce.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

class FormRequestTest {

  private final Map<String, List<String>> values = new HashMap<>();

  @Test
  void aNameHasItsValuesInTheirOrder() {
    FormRequest.addPairs("a=%C3%A4+%26&b&&a=1=2&=", UTF_8, values);
    assertThat(values)
        .isEqualTo(Map.of("a", List.of("\u00e4 &", "1=2"), "b", List.of(""), "", List.of("")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"%", "a=%2", "%zz=1", "a=%+2", "a=%-1", "a=%\u0662\u0660"})
  void anEscapeHasTwoHexadecimalDigits(String form) {
    assertThatThrownBy(() -> FormRequest.addPairs(form, UTF_8, values))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> assertThat(e.problem().type()).isEqualTo(CommonProblem.INVALID_PARAMETER));
  }
}
