package org.justonce.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.platform.FieldError;

/** Tests the client's parser of {@code application/problem+json} error responses. */
class ProblemTest {

  private static final String COMPLETE_PROBLEM =
      """
       { "errors" : [{"code":"inner","retryable":true,"text":"}],\\""}, [1, null]],
         "status":422, "code" : "validation-failed", "retryable" : false ,
         "detail":"a \\"b\\" \\\\ \\/ \\n \\u00e4", "keyAction":"rotate",
         "more":{"keyAction":"reuse"}}""";

  @Test
  void onlyTopLevelFieldsAreRead() {
    assertThat(Problem.parse(COMPLETE_PROBLEM))
        .contains(
            new Problem(
                "validation-failed",
                "a \"b\" \\ / \n ä",
                false,
                Optional.of(Problem.KeyAction.ROTATE)));
  }

  @Test
  void theRejectedFieldsAreKeptAsTheServerWritesThem() {
    String json =
        org.justonce.platform.Problem.validation(
                List.of(
                    new FieldError("lines[0].sku", "required", "Name a \"product\"]."),
                    new FieldError("currency", "invalid", "Unknown.")))
            .toJson("")
            .toString();

    assertThat(Problem.parse(json).orElseThrow().errors())
        .containsExactlyInAnyOrder(
            new Problem.FieldError("lines[0].sku", "required", "Name a \"product\"]."),
            new Problem.FieldError("currency", "invalid", "Unknown."));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "null", "\"none\"", "{\"field\":\"a\"}", "[1, \"a\", [{}], {}]"})
  void errorsOfAnotherShapeAreIgnored(String errors) {
    String json = "{\"errors\":" + errors + ",\"code\":\"busy\",\"retryable\":true}";

    assertThat(Problem.parse(json)).contains(new Problem("busy", "", true, Optional.empty()));
  }

  @Test
  void aTruncatedProblemIsNotParsed() {
    for (int length = 0; length < COMPLETE_PROBLEM.length(); length++) {
      assertThat(Problem.parse(COMPLETE_PROBLEM.substring(0, length))).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<html>",
        "[]",
        "{}",
        "{\"code\":\"busy\"}",
        "{\"code\":7,\"retryable\":true}",
        "{\"code\":\"busy\",\"retryable\":\"true\"}",
        "{\"code\":\"\\x\",\"retryable\":true}",
        "{\"code\":\"\\u00zz\",\"retryable\":true}",
        "{\"code\":\"busy\",\"retryable\":true,\"status\":nonsense}",
        "{\"code\":\"busy\",\"retryable\":true} {}",
        "{\"code\":\"busy\",\"retryable\":true} more"
      })
  void otherTextIsNotParsedAsAProblem(String text) {
    assertThat(Problem.parse(text)).isEmpty();
  }

  @Test
  void extremeNestingIsRejectedWithoutOverflowingTheStack() {
    String deep = "[".repeat(200_000) + "]".repeat(200_000);
    assertThat(Problem.parse("{\"a\":" + deep + ",\"code\":\"busy\",\"retryable\":true}"))
        .isEmpty();
  }
}
