package org.justonce.idempotency.response;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Handles the gzip compression that an application negotiates per request. Responses are stored
 * uncompressed, because a retry may accept other codings than the first request.
 */
public final class GzipCoding {

  private GzipCoding() {}

  static boolean isDeclaredIn(MultivaluedMap<String, Object> headers) {
    return "gzip".equalsIgnoreCase(String.valueOf(headers.getFirst(HttpHeaders.CONTENT_ENCODING)));
  }

  /**
   * Whether the bytes begin with the gzip magic number (RFC 1952, section 2.3.1). They are still
   * uncompressed if a response filter compresses by wrapping the server's stream.
   */
  public static boolean isCompressed(byte[] body) {
    return body.length > 1 && body[0] == 0x1f && body[1] == (byte) 0x8b;
  }

  /** Decompresses the body. An uncompressed body is returned unchanged. */
  public static byte[] decode(byte[] body) throws IOException {
    if (!isCompressed(body)) {
      return body;
    }
    try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(body))) {
      return plain.readAllBytes();
    }
  }

  /** Compresses {@code body} only if the bytes that the application wrote are compressed. */
  static byte[] encodeLike(byte[] applicationOutput, byte[] body) throws IOException {
    if (!isCompressed(applicationOutput)) {
      return body;
    }
    if (Arrays.equals(decode(applicationOutput), body)) {
      return applicationOutput;
    }
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(compressed)) {
      gzip.write(body);
    }
    return compressed.toByteArray();
  }
}
