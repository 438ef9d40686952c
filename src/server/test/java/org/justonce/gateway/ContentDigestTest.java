package org.justonce.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  /** Release 1.1.0 computed these digests, and stored records hold them. */
  @Test
  void jsonDigestsAreThoseOfTheRelease() throws IOException {
    assertThat(
            jsonDigest(
                """
                {"b":[1,"1",1,1.0,12345,[],{},[[]],"",null,true,false],
                 "a":{"a":{"":"\\u00e9\\ud800"}},"B":{}}"""))
        .isEqualTo("1f363c32c13b7741a2c3981b9c108b7b392aa3822782fd1116abf9047dc63050");
    assertThat(
            jsonDigest(
                IntStream.range(0, 20_000)
                    .mapToObj(i -> '"' + Integer.toString(i % 5_000, 36) + '"')
                    .collect(Collectors.joining(",", "[", "]"))))
        .isEqualTo("7d0fa4a689e73d1e6e070dbc3bd8d4ba348dcaf889aed5629f81e309f21067ec");
    assertThat(jsonDigest("[".repeat(101) + "]".repeat(101)))
        .isEqualTo("8dc303b6c289b6dcd88821e79b1f4a5d711584ca8bf8b508d739bef33e9953e3");
    assertThat(jsonDigest("[".repeat(101) + "1" + "]".repeat(101)))
        .isEqualTo("71614db13d15621f7537e3cea6df30dc164bf85fbac71318d536c83f0479e6d7");
  }

  private static String jsonDigest(String body) throws IOException {
    return HexFormat.of().formatHex(digest("application/json", body));
  }

  /** With a new digest for each value, these bodies would take 250 to 450 times their size. */
  @ParameterizedTest
  @ValueSource(strings = {"0,", "{},", "[0],", "[[[[[[[[]]]]]]]],"})
  void denseJsonAllocatesLittleForItsSize(String item) throws IOException {
    String body = "[" + item.repeat(200_000 / item.length()) + "0]";
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    digest("application/json", "[" + item + "0]");
    long before = threads.getCurrentThreadAllocatedBytes();
    digest("application/json", body);

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(80L * body.length());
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
