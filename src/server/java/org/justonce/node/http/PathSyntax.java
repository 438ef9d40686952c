package org.justonce.node.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates the path of a request. RESTEasy logs a stack trace for each that it cannot decode. */
public final class PathSyntax {

  private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");
  private static final HexFormat ESCAPED_BYTES = HexFormat.of().withPrefix("%");

  private PathSyntax() {}

  /** Whether the percent-encoded bytes of a raw path or query are UTF-8. */
  public static boolean isUtf8(String rawPath) {
    try {
      for (Matcher escapes = ESCAPES.matcher(rawPath); escapes.find(); ) {
        byte[] bytes = ESCAPED_BYTES.parseHex(escapes.group());
        StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      }
      return true;
    } catch (CharacterCodingException e) {
      return false;
    }
  }
}
