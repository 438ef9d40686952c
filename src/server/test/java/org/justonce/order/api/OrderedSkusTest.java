package org.justonce.order.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the extraction of SKUs from the body of an order or refund request. */
class OrderedSkusTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {"lines":[{"sku":"a","quantity":1},{"quantity":2,"sku":"b"}]} | a b
      {"returnLines":[{"sku":"a"}]}                                 | a
      {"lines":[{"\\u0073ku":"\\u0061"}]}                           | a
      {"lines":[{"sku":"a"}],"metadata":{"sku":"b"}}                | a
      {"lines":[{"sku":1},{"sku":["b"]},{"name":"sku"},{"sku":"a"   | a
      """)
  void theSkusOfLinesAreFoundAndTheBodyCanBeReadAgain(String json, String skus) {
    ByteArrayInputStream body = stream(json);

    assertThat(OrderedSkus.readFrom(body)).containsExactlyInAnyOrder(skus.split(" ", -1));
    assertThat(body).hasContent(json);
  }

  @Test
  void aMalformedBodyHasNoSkus() {
    assertThat(List.of("", " ", "x", "\0", "[".repeat(100_000), "9".repeat(100_000)))
        .allSatisfy(json -> assertThat(OrderedSkus.readFrom(stream(json))).isEmpty());
  }

  private static ByteArrayInputStream stream(String json) {
    return new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8));
  }
}
