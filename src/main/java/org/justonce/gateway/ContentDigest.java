package org.justonce.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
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
import org.justonce.platform.Sha256;

/**
 * Hashes a request body in a canonical form, so that a client may serialize its retry differently.
 * For JSON, field order, whitespace and escapes are ignored, and numbers are compared as written.
 * For multipart, the boundary is ignored. Other, malformed or ambiguous bodies are hashed as bytes.
 */
final class ContentDigest {

  /** Larger JSON is hashed as bytes, because the parser holds each string in memory. */
  private static final int MAX_JSON_BYTES = 4 << 20;

  private static final int MAX_JSON_DEPTH = 100;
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
          && body.length() <= MAX_JSON_BYTES) {
        return ofJson(in);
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

  private static byte[] ofJson(InputStream in) {
    try (JsonParser parser = JSON.createParser(new InputStreamReader(in, UTF_8.newDecoder()))) {
      byte[] value = ofValue(parser, parser.next(), 0);
      if (parser.hasNext()) {
        throw new JsonException("more than one value");
      }
      return value;
    }
  }

  private static byte[] ofValue(JsonParser parser, JsonParser.Event first, int depth) {
    if (depth > MAX_JSON_DEPTH) {
      throw new JsonException("nested too deeply");
    }
    MessageDigest digest = newDigest(first.name());
    switch (first) {
      case START_OBJECT -> {
        Map<String, byte[]> fields = new TreeMap<>();
        while (parser.next() != JsonParser.Event.END_OBJECT) {
          if (fields.put(parser.getString(), ofValue(parser, parser.next(), depth + 1)) != null) {
            throw new JsonException("a field is there twice");
          }
        }
        fields.forEach(
            (name, value) -> {
              add(digest, name);
              digest.update(value);
            });
      }
      case START_ARRAY -> {
        for (JsonParser.Event next = parser.next();
            next != JsonParser.Event.END_ARRAY;
            next = parser.next()) {
          digest.update(ofValue(parser, next, depth + 1));
        }
      }
      case VALUE_STRING, VALUE_NUMBER -> add(digest, parser.getString());
      default -> {}
    }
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

  /** Hashes UTF-16 chars, because UTF-8 would encode all unpaired surrogates alike. */
  private static void add(MessageDigest digest, String text) {
    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + Character.BYTES * text.length());
    bytes.putInt(text.length()).asCharBuffer().put(text);
    digest.update(bytes.array());
  }
}
