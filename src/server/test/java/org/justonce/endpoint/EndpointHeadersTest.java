package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.node.json.RequestDocument;
import org.justonce.text.StrictJson;

/** Tests the validation of a webhook endpoint's custom HTTP headers. */
class EndpointHeadersTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "{'Host':'secret'}",
        "{'Webhook-Id':'secret'}",
        "{'a:b':'secret'}",
        "{'a':'secret\\nb:c'}",
        "{'a':1}",
        "{'a':''}",
        "{'a':'secret','A':'secret'}"
      })
  void anInvalidOrReservedHeaderIsRejectedWithoutShowingItsValue(String headers)
      throws StrictJson.Malformed {
    RequestDocument requestBody =
        new RequestDocument(StrictJson.object("{\"headers\":" + headers.replace('\'', '"') + "}"));

    EndpointHeaders.read(requestBody);

    assertThat(requestBody.errors())
        .singleElement()
        .asString()
        .contains("headers")
        .doesNotContain("secret");
  }
}
