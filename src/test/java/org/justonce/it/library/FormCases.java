package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Call;

/** Tests of idempotent form and multipart requests, in an application without a web.xml. */
interface FormCases {

  /** Returns a POST to the notes example. The path is relative to its {@code /api}. */
  Call post(String path, String body);

  private Call formPost(String operation, String text) {
    return post("/forms/" + operation, "a=1&text=" + text)
        .replacing("Content-Type", "application/x-www-form-urlencoded; charset=UTF-8");
  }

  private Call multipartPost(String operation, String text) {
    String boundary = UUID.randomUUID().toString();
    return post(
            "/forms/" + operation,
            "--%1$s\r\nContent-Disposition: form-data; name=\"text\"\r\nContent-Type: text/plain; charset=UTF-8\r\n\r\n%2$s\r\n--%1$s--\r\n"
                .formatted(boundary, text))
        .replacing("Content-Type", "multipart/form-data; boundary=" + boundary);
  }

  private static void assertIdempotent(Function<String, Call> postText, String encodedText) {
    String key = UUID.randomUUID().toString();
    Answer unkeyed = postText.apply(encodedText).send();
    assertThat(unkeyed.text()).as(unkeyed.summary()).isEqualTo("K\u00f6ln & Bonn");
    assertThat(postText.apply(encodedText).key(key).send().text()).isEqualTo("K\u00f6ln & Bonn");
    assertThat(postText.apply(encodedText).key(key).send().isReplay()).isTrue();
    assertThat(postText.apply("other").key(key).send().summary())
        .isEqualTo("409 idempotency-key-reused");
  }

  @ParameterizedTest
  @ValueSource(strings = {"parameter", "entity", "request", "parameter?token=1", "entity?token=1"})
  default void aFormReachesTheResourceAndItsRetryIsReplayed(String operation) {
    assertIdempotent(text -> formPost(operation, text), "K%C3%B6ln+%26+Bonn");
  }

  @ParameterizedTest
  @ValueSource(strings = {"parts", "part", "field", "request"})
  default void aMultipartRetryWithAnotherBoundaryIsReplayed(String operation) {
    assertIdempotent(text -> multipartPost(operation, text), "K\u00f6ln & Bonn");
  }
}
