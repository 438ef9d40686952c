package org.justonce.gateway;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.james.mime4j.MimeException;
import org.apache.james.mime4j.stream.EntityState;
import org.apache.james.mime4j.stream.MimeConfig;
import org.apache.james.mime4j.stream.MimeTokenStream;
import org.apache.james.mime4j.stream.RecursionMode;
import org.justonce.text.Sha256;

/**
 * Hashes a request body in a canonical form, so that a client may serialize its retry differently.
 * For JSON, field order, whitespace and escapes are ignored, and numbers are compared as written.
 * For multipart, the boundary is ignored. Other, malformed or ambiguous bodies are hashed as bytes.
 */
final class ContentDigest {

  private static final int MAX_MULTIPARTS = 100;
  private static final MimeConfig STRICT =
      MimeConfig.custom()
          .setStrictParsing(true)
          .setMaxContentLen(-1)
          .setMaxLineLen(32_000)
          .setMaxHeaderLen(32_000)
          .build();

  private ContentDigest() {}

  /** Hashes a body. The content type may be null. */
  static byte[] of(String contentType, Upload body) throws IOException {
    String lowerCaseType = Objects.toString(contentType, "").toLowerCase(Locale.ROOT);
    try (InputStream in = body.open()) {
      if (lowerCaseType.matches("application/([^;]+\\+)?json\\s*(;.*)?")
          && body.length() <= JsonDigest.MAX_BYTES) {
        return JsonDigest.of(in, (int) body.length());
      }
      return lowerCaseType.startsWith("multipart/") ? ofMultipart(contentType, in) : ofBytes(in);
    } catch (IOException | MimeException | RuntimeException malformed) {
      try (InputStream in = body.open()) {
        return ofBytes(in);
      }
    }
  }

  /** Combines the digest of a body with request headers. */
  static byte[] withHeaders(byte[] bodyDigest, Map<String, List<String>> headers) {
    MessageDigest digest = newDigest("headers");
    digest.update(bodyDigest);
    new TreeMap<>(headers)
        .forEach(
            (name, values) -> {
              add(digest, name);
              add(digest, String.join(", ", values));
            });
    return digest.digest();
  }

  private static byte[] ofBytes(InputStream in) throws IOException {
    MessageDigest digest = newDigest("bytes");
    in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    return digest.digest();
  }

  private static byte[] ofMultipart(String contentType, InputStream in)
      throws IOException, MimeException {
    MessageDigest digest = newDigest("multipart");
    MimeTokenStream parts = new MimeTokenStream(STRICT);
    parts.setRecursionMode(RecursionMode.M_NO_RECURSE);
    parts.parseHeadless(in, contentType);
    int multiparts = 0;
    for (EntityState state = parts.getState();
        state != EntityState.T_END_OF_STREAM;
        state = parts.next()) {
      switch (state) {
        case T_START_MULTIPART -> {
          if (++multiparts > MAX_MULTIPARTS) {
            throw new MimeException("nested too deeply");
          }
          add(digest, state.name());
        }
        case T_FIELD ->
            add(
                digest,
                new String(parts.getField().getRaw().toByteArray(), StandardCharsets.ISO_8859_1)
                    .replaceFirst(
                        "(?is)^(content-type:\\s*multipart/.*;\\s*boundary=)[^;]*", "$1"));
        case T_BODY, T_PREAMBLE, T_EPILOGUE -> {
          add(digest, state.name());
          digest.update(ofBytes(parts.getInputStream()));
        }
        default -> add(digest, state.name());
      }
    }
    return digest.digest();
  }

  private static MessageDigest newDigest(String kind) {
    MessageDigest digest = Sha256.digest();
    add(digest, kind);
    return digest;
  }

  private static void add(MessageDigest digest, String text) {
    digest.update(framed(text));
  }

  /** The length and the UTF-16 chars, because UTF-8 would encode all unpaired surrogates alike. */
  static byte[] framed(String text) {
    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + Character.BYTES * text.length());
    bytes.putInt(text.length()).asCharBuffer().put(text);
    return bytes.array();
  }
}
