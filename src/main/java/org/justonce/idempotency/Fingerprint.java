package org.justonce.idempotency;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.platform.Sha256;

/**
 * Tells whether two requests are the same, byte for byte: SHA-256 over method, raw path, raw query
 * and the body as received, each with its length in front so that no byte can move from one part to
 * the next. An absent query and an empty one differ.
 *
 * @param values as this release reckons it, and as others do whose records it understands; each
 *     {@code v1:}, where 1 is the version, and 64 hexadecimal digits. The first is stored
 */
public record Fingerprint(List<String> values) {

  private static final String VERSION = "v1:";

  /** Of what a body says, whatever its bytes. A request that has no such value is another one. */
  private static final String OF_CONTENT = "c1:";

  /** As it is stored. */
  public Fingerprint(String value) {
    this(List.of(value));
  }

  static Fingerprint of(String method, String rawPath, String rawQuery, byte[] body) {
    MessageDigest digest = Sha256.digest();
    frame(digest, method.getBytes(StandardCharsets.UTF_8));
    frame(digest, rawPath.getBytes(StandardCharsets.UTF_8));
    if (rawQuery == null) {
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(-1).array());
    } else {
      frame(digest, rawQuery.getBytes(StandardCharsets.UTF_8));
    }
    frame(digest, body);
    return new Fingerprint(VERSION + HexFormat.of().formatHex(digest.digest()));
  }

  /** The value for a request that is known by a digest of its content. */
  static String ofContent(String method, String rawPath, String rawQuery, byte[] content) {
    return OF_CONTENT + of(method, rawPath, rawQuery, content).value().substring(VERSION.length());
  }

  /** The same for a multipart body, for which a client chooses another boundary at each attempt. */
  Fingerprint withoutBoundary(
      String method, String rawPath, String rawQuery, byte[] body, String boundary) {
    MessageDigest parts = Sha256.digest();
    for (String part :
        ("\r\n" + new String(body, StandardCharsets.ISO_8859_1))
            .split(Pattern.quote("\r\n--" + boundary), -1)) {
      frame(parts, part.getBytes(StandardCharsets.ISO_8859_1));
    }
    return new Fingerprint(
        Stream.concat(
                Stream.of(ofContent(method, rawPath, rawQuery, parts.digest())), values.stream())
            .toList());
  }

  /** What is stored. */
  public String value() {
    return values.get(0);
  }

  /** Whether both are of the same request; see {@link #isComparableTo}. */
  boolean isSameAs(Fingerprint other) {
    return !Collections.disjoint(values, other.values);
  }

  /**
   * Whether the two can be compared; if not, one is of a release that reckons otherwise, and equal
   * requests look different.
   */
  boolean isComparableTo(Fingerprint other) {
    return value().startsWith(OF_CONTENT)
        || other.values.stream().anyMatch(value -> inVersionOf(value).isPresent());
  }

  /** As the release stores it that has stored the other value; empty if this one does not know. */
  Optional<String> inVersionOf(String stored) {
    return values.contains(stored)
        ? Optional.of(stored)
        : values.stream().filter(value -> version(value).equals(version(stored))).findFirst();
  }

  private static String version(String value) {
    return value.substring(0, value.indexOf(':') + 1);
  }

  private static void frame(MessageDigest digest, byte[] part) {
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
    digest.update(part);
  }
}
