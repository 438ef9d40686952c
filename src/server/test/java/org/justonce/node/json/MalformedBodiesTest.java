package org.justonce.node.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** Malformed JSON bodies are rejected with a problem that reveals nothing about the parser. */
class MalformedBodiesTest {

  private static final String BODY = "{\"currency\":\"EUR\"}";

  /** Pairs of a case name and a malformed body, in which "@" stands for the valid body. */
  private static final String[][] BROKEN_TEXTS = {
    {"empty", ""},
    {"blank", " \n\t "},
    {"array", "[]"},
    {"array around the object", "[@]"},
    {"null", "null"},
    {"text", "\"text\""},
    {"number", "1"},
    {"trailing garbage", "@x"},
    {"trailing object", "@{}"},
    {"trailing bracket", "@]"},
    {"trailing NUL", "@\u0000"},
    {"leading NUL", "\u0000@"},
    {"two byte order marks", "\uFEFF\uFEFF@"},
    {"no-break space", "\u00A0@"},
    {"comment", "/* */@"},
    {"unclosed", "{\"a\":@"},
    {"NaN", "{\"a\":NaN}"},
    {"infinity", "{\"a\":Infinity}"},
    {"negative infinity", "{\"a\":-Infinity}"},
    {"leading zero", "{\"a\":01}"},
    {"plus", "{\"a\":+1}"},
    {"hexadecimal", "{\"a\":0x1F}"},
    {"no fraction", "{\"a\":1.}"},
    {"no exponent", "{\"a\":1e}"},
    {"single quotes", "{'a':1}"},
    {"raw NUL in a text", "{\"a\":\"\u0000\"}"},
    {"raw line feed in a text", "{\"a\":\"\n\"}"},
    {"half an escape", "{\"a\":\"\\u00\"}"},
    {"twice", "{\"a\":1,\"a\":1}"},
    {"twice, escaped differently", "{\"quantity\":1,\"\\u0071uantity\":2}"},
    {"twice below", "{\"a\":[{\"b\":{\"c\":1,\"c\":2}}]}"},
    {"too many digits", "{\"a\":" + "9".repeat(10_000) + "}"},
    {"a million digits", "{\"a\":0." + "1".repeat(1_000_000) + "}"},
    {"exponent beyond 32 bits", "{\"a\":1e99999999999}"},
    {"33 arrays", "{\"a\":" + "[".repeat(32) + "]".repeat(32) + "}"},
    {"33 objects", "{\"a\":".repeat(33) + "1" + "}".repeat(33)},
    {"100000 arrays", "[".repeat(100_000)},
    {"100000 objects", "{\"a\":".repeat(100_000)},
    {"100000 closings", "}".repeat(100_000) + "@"},
  };

  private record BrokenBytes(String name, UnaryOperator<byte[]> corruption) {}

  private static Stream<BrokenBytes> brokenBytes() {
    return Stream.of(
        new BrokenBytes("UTF-16 with its mark", body -> encoded(body, UTF_16)),
        new BrokenBytes("UTF-16", body -> encoded(body, UTF_16LE)),
        new BrokenBytes("Latin-1", body -> encoded("{\"\u00e4\":1}".getBytes(UTF_8), ISO_8859_1)),
        new BrokenBytes("overlong NUL", body -> bodyWithFieldName(0xC0, 0x80)),
        new BrokenBytes("overlong quote", body -> bodyWithFieldName(0xE0, 0x80, 0xA2)),
        new BrokenBytes("half a surrogate pair", body -> bodyWithFieldName(0xED, 0xA0, 0x80)),
        new BrokenBytes("beyond Unicode", body -> bodyWithFieldName(0xF4, 0x90, 0x80, 0x80)),
        new BrokenBytes("a character cut off", body -> bodyWithFieldName(0xC3)));
  }

  private static byte[] encoded(byte[] utf8, Charset charset) {
    return new String(utf8, UTF_8).getBytes(charset);
  }

  private static byte[] bodyWithFieldName(int... bytes) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    body.writeBytes("{\"".getBytes(UTF_8));
    Arrays.stream(bytes).forEach(body::write);
    body.writeBytes("\":1}".getBytes(UTF_8));
    return body.toByteArray();
  }

  static Stream<Arguments> malformed() {
    return Stream.concat(
        Stream.of(BROKEN_TEXTS)
            .map(text -> Arguments.of(text[0], text[1].replace("@", BODY).getBytes(UTF_8))),
        brokenBytes()
            .map(bytes -> Arguments.of(bytes.name, bytes.corruption.apply(BODY.getBytes(UTF_8)))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("malformed")
  void aMalformedBodyIsRejectedWithoutParserDetails(String name, byte[] body) {
    assertThatThrownBy(() -> RequestDocumentReader.required(body))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> {
              assertThat(e.problem().type()).isEqualTo(CommonProblem.MALFORMED_REQUEST);
              assertThat(e.problem().detail())
                  .doesNotContain("Exception", "parsson", "jakarta", "org.");
            });
  }
}
