package org.justonce.idempotency.key;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.text.Sha256;

/**
 * Tells whether two requests are the same, byte for byte: SHA-256 over method, raw path, raw query
 * and the body as received, each with its length in front so that no byte can move from one part to
 * the next. An absent query and an empty one differ.
 *
 * <p>A request can have several hashes, so that it matches a record that was stored with any of
 * them. A prefix names the kind of each: {@code v1:} for the hash above, {@code c1:} for a hash of
 * the content, and {@code a1:} for a hash that includes credentials. The digit is the version.
 *
 * @param values the hashes with their prefixes; a new record stores the first
 * @param coversCredentials whether the first value also depends on the caller's {@link Credentials}
 */
public record Fingerprint(List<String> values, boolean coversCredentials) {

  private static final String VERSION = "v1:";

  /** A hash of a body's content, where equal content may come as different bytes. */
  private static final String OF_CONTENT = "c1:";

  /** Followed by a short tag of the request alone, and a hash of request and credentials. */
  private static final String WITH_CREDENTIALS = "a1:";

  /** With the hash, a value has 79 characters; its column has room for 80. */
  private static final int TAG_LENGTH = 12;

  /** Without credentials. */
  public Fingerprint(List<String> values) {
    this(values, false);
  }

  /** As it is stored. */
  public Fingerprint(String value) {
    this(List.of(value));
  }

  public static Fingerprint of(String method, String rawPath, String rawQuery, byte[] body) {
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
  public static String ofContent(String method, String rawPath, String rawQuery, byte[] content) {
    return OF_CONTENT + of(method, rawPath, rawQuery, content).value().substring(VERSION.length());
  }

  /** The same for a multipart body, for which a client chooses another boundary at each attempt. */
  public Fingerprint withoutBoundary(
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

  /**
   * The same for an anonymous caller. The values without credentials follow, because they match the
   * records of releases up to 1.3.0.
   */
  public Fingerprint withCredentials(SortedMap<String, List<String>> headers) {
    return new Fingerprint(
        Stream.concat(values.stream().map(value -> bind(value, headers)), values.stream()).toList(),
        true);
  }

  private static String bind(String value, SortedMap<String, List<String>> headers) {
    MessageDigest digest = Sha256.digest();
    frame(digest, value.getBytes(StandardCharsets.UTF_8));
    headers.forEach(
        (name, fields) -> {
          frame(digest, name.getBytes(StandardCharsets.UTF_8));
          frame(digest, String.join(", ", fields).getBytes(StandardCharsets.UTF_8));
        });
    return tagOf(value) + HexFormat.of().formatHex(digest.digest());
  }

  private static String tagOf(String value) {
    return WITH_CREDENTIALS + Sha256.hex(value).substring(0, TAG_LENGTH);
  }

  /** Whether this request may be the stored one with other credentials, such as a renewed token. */
  public boolean mayDifferOnlyInCredentialsFrom(Fingerprint stored) {
    return coversCredentials
        && (!stored.value().startsWith(WITH_CREDENTIALS)
            || values.stream().map(Fingerprint::tagOf).anyMatch(stored.value()::startsWith));
  }

  /** What is stored. */
  public String value() {
    return values.get(0);
  }

  /**
   * Whether both are of the same request; see {@link #isComparableTo}. One must have what the other
   * stores: two callers' requests can share later values, which leave out their credentials.
   */
  public boolean isSameAs(Fingerprint other) {
    return values.contains(other.value()) || other.values.contains(value());
  }

  /**
   * Whether a request has a hash of the kind of this stored one. If not, another release has stored
   * it, and equal requests would look different. A stored content hash is always comparable: a
   * retry has one too, so a request without one is a different request.
   */
  public boolean isComparableTo(Fingerprint other) {
    return value().startsWith(OF_CONTENT)
        || other.values.stream().anyMatch(value -> inVersionOf(value).isPresent());
  }

  /**
   * Returns this request's hash of the same kind as the stored one, so that SQL can compare the
   * two; empty if it has none.
   */
  public Optional<String> inVersionOf(String stored) {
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
