package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Call;

/** Forms and multipart in an application that has no web.xml. */
interface FormCases {

  /** A POST to the application of notes, below its {@code api}. */
  Call post(String path, String body);

  private Call form(String way, String text) {
    return post("/forms/" + way, "a=1&text=" + text)
        .replacing("Content-Type", "application/x-www-form-urlencoded; charset=UTF-8");
  }

  private Call upload(String way, String text) {
    String boundary = UUID.randomUUID().toString();
    return post(
            "/forms/" + way,
            "--%1$s\r\nContent-Disposition: form-data; name=\"text\"\r\nContent-Type: text/plain; charset=UTF-8\r\n\r\n%2$s\r\n--%1$s--\r\n"
                .formatted(boundary, text))
        .replacing("Content-Type", "multipart/form-data; boundary=" + boundary);
  }

  private static void assertProtected(Function<String, Call> call, String sent) {
    String key = UUID.randomUUID().toString();
    Answer unkeyed = call.apply(sent).send();
    assertThat(unkeyed.text()).as(unkeyed.summary()).isEqualTo("K\u00f6ln & Bonn");
    assertThat(call.apply(sent).key(key).send().text()).isEqualTo("K\u00f6ln & Bonn");
    assertThat(call.apply(sent).key(key).send().isReplay()).isTrue();
    assertThat(call.apply("other").key(key).send().summary())
        .isEqualTo("409 idempotency-key-reused");
  }

  @ParameterizedTest
  @ValueSource(strings = {"parameter", "entity", "request", "parameter?token=1", "entity?token=1"})
  default void aFormArrivesAndIsProtected(String way) {
    assertProtected(text -> form(way, text), "K%C3%B6ln+%26+Bonn");
  }

  @ParameterizedTest
  @ValueSource(strings = {"parts", "part", "field", "request"})
  default void multipartArrivesAndItsRetryMayHaveAnotherBoundary(String way) {
    assertProtected(text -> upload(way, text), "K\u00f6ln & Bonn");
  }
}
