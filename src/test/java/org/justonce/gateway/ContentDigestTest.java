package org.justonce.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which request bodies the gateway considers equal. */
class ContentDigestTest {

  private static byte[] digest(String type, String body) throws IOException {
    return ContentDigest.of(type, new Upload(body.getBytes(StandardCharsets.ISO_8859_1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | {"a":[1,{"c":null,"d":true}],"b":"/"} | { "b": "\\/", "a": [1, {"d":true,"c":null}] }
          false | [1,2]                                 | [2,1]
          false | [1.0]                                 | [1.00]
          false | [100]                                 | [1e2]
          false | [9007199254740993]                    | [9007199254740992]
          false | [1]                                   | ["1"]
          false | [true]                                | [false]
          false | {"a":null}                            | {}
          false | {"a":1,"a":2}                         | {"a":3,"a":2}
          false | {} 1                                  | {} 2
          false | ["\\ud800"]                           | ["\\ud801"]
          false | ["\u00e4"]                            | ["\u00f6"]
          false | {"a":                                 | {"b":
          """)
  void aJsonDigestIgnoresOnlyFieldOrderWhitespaceAndEscapes(
      boolean isSame, String one, String other) throws IOException {
    assertThat(
            Arrays.equals(
                digest("application/json", one),
                digest("application/vnd.api+json; charset=utf-8", other)))
        .isEqualTo(isSame);
  }

  @Test
  void otherTypesAndDeeplyNestedJsonAreHashedAsBytes() throws IOException {
    assertThat(digest("text/plain", "{}")).isNotEqualTo(digest("text/plain", "{ }"));
    assertThat(digest("application/json", "[".repeat(100_000)))
        .isEqualTo(digest(null, "[".repeat(100_000)));
  }

  private static byte[] multipartDigest(String boundary, String file, String content, String end)
      throws IOException {
    return digest(
        "multipart/form-data; boundary=\"" + boundary + "\"",
        "--%1$s\r\nContent-Disposition: form-data; name=\"f\"; filename=\"%2$s\"\r\n\r\n%3$s\r\n--%1$s%4$s"
            .formatted(boundary, file, content, end));
  }

  @Test
  void aMultipartDigestIgnoresOnlyTheBoundary() throws IOException {
    assertThat(multipartDigest("a", "\u00e4", "x", "--\r\n"))
        .isEqualTo(multipartDigest("bb", "\u00e4", "x", "--\r\n"))
        .isNotEqualTo(multipartDigest("a", "\u00f6", "x", "--\r\n"))
        .isNotEqualTo(multipartDigest("a", "\u00e4", "x\r\n", "--\r\n"))
        .isNotEqualTo(multipartDigest("a", "\u00e4", "x", ""));
  }
}
