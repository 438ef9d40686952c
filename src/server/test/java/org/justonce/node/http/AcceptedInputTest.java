package org.justonce.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

class AcceptedInputTest {

  private static final AcceptedInput LIST =
      new AcceptedInput(List.of("email", "from", "metadata."), false);

  private static Problem rejectionOf(String path, String query) {
    return catchThrowableOfType(ProblemException.class, () -> LIST.checkParameters(path, query))
        .problem();
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(
      strings = {"&email=a&&from=b&", "em%61il=%C3%A9", "email==;", "metadata.a=1&metadata.a.b=2"})
  void knownParametersWithAValuePass(String query) {
    assertThatCode(() -> LIST.checkParameters("/products/a%3Bb", query)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Email=a                   | 'Email' is not a parameter of this operation, which takes email, from, metadata.KEY.
          metadata%5Bemail%5D=a     | 'metadata[email]' is not a parameter
          metadata=a                | 'metadata' is not a parameter
          email.x=a                 | 'email.x' is not a parameter
          email+=a                  | 'email ' is not a parameter
          =a                        | '' is not a parameter
          email                     | 'email' must not be empty.
          from=a&email=             | 'email' must not be empty.
          email=+%09%E2%80%83       | 'email' must not be empty.
          metadata.name=            | 'metadata.name' must not be empty.
          from=a&from=a             | 'from' must not be repeated.
          from=a&fr%6Fm=b           | 'from' must not be repeated.
          metadata.a=1&metadata.a=2 | 'metadata.a' must not be repeated.
          email=%FC                 | 'email' must be percent-encoded UTF-8.
          email=100%                | 'email' must be percent-encoded UTF-8.
          """)
  void anyOtherParameterIsNamed(String query, String detail) {
    Problem problem = rejectionOf("/orders", query);

    assertThat(problem.type().code()).isEqualTo("invalid-parameter");
    assertThat(problem.detail()).startsWith(detail);
  }

  @Test
  void aMatrixParameterIsNamed() {
    assertThat(rejectionOf("/orders;email=a/1", null).detail()).startsWith("';email=a' must not");
  }

  @Test
  void theResponseDoesNotGrowWithAName() {
    assertThat(rejectionOf("/orders", "a".repeat(5000)).detail()).hasSizeLessThan(200);
  }

  @Test
  void aMethodWithoutABodyTakesAnEmptyObjectButNoForm() {
    assertThatCode(() -> AcceptedInput.requireNoFields(" {} ".getBytes(UTF_8)))
        .doesNotThrowAnyException();
    assertThatCode(() -> AcceptedInput.requireNoFields("email=a".getBytes(UTF_8)))
        .hasMessage("malformed-request");
  }
}
