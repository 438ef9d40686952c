package org.justonce.idempotency.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StoredResponseTest {

  @Test
  void headersSurviveTheWayThroughTheirColumnInOrder() {
    List<StoredResponse.Header> headers =
        List.of(
            header("Location", "http://localhost/api/v1/orders/1?a=b&c=\"d\""),
            header("Link", "</a>; rel=\"next\""),
            header("Link", "</b>; rel=\"prev\", </c>; rel=\"first\""),
            header("ETag", "\"1\""),
            header("X-Odd", "back\\slash \t é 😀 [\",\"]"),
            header("X-Empty", ""));
    String text = new StoredResponse(200, headers, new byte[0]).headersAsText();
    assertThat(StoredResponse.headersFromText(text)).isEqualTo(headers);
  }

  @Test
  void anAnswerMayHaveNoHeaders() {
    String text = new StoredResponse(204, List.of(), new byte[0]).headersAsText();
    assertThat(text).isEqualTo("[]");
    assertThat(StoredResponse.headersFromText(text)).isEmpty();
  }

  private static StoredResponse.Header header(String name, String value) {
    return new StoredResponse.Header(name, value);
  }
}
