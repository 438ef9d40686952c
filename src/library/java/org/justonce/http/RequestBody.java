package org.justonce.http;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Providers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.text.Sha256;

/**
 * The request body, read once and bounded: the bytes as received for the fingerprint, the
 * decompressed ones for the operation.
 */
@NodeSingleton
public class RequestBody {

  public static final String LIMIT = "justonce.http.max-request-bytes";
  public static final String DEFAULT_LIMIT = "1048576";

  private static final int FILE_BUFFER = 1 << 16;

  @Inject
  @ConfigProperty(name = LIMIT, defaultValue = DEFAULT_LIMIT)
  private int maxBytes;

  /**
   * Wraps the request, so that an operation that reads the servlet request still finds the body
   * after {@link #read} has consumed it. The servlet filter calls this. A {@link FormRequest} needs
   * no second wrapper, except for multipart bodies.
   */
  public static HttpServletRequest keptIn(HttpServletRequest request) {
    return BodyState.of(request).form == null || RereadableRequest.isMultipart(request)
        ? new RereadableRequest(request)
        : request;
  }

  /**
   * Gives that wrapper the JAX-RS providers, with which it parses the parts of a multipart body.
   * The container cannot do that any more once its stream is consumed.
   */
  public static void parseWith(Providers providers, HttpServletRequest request) {
    RereadableRequest kept = BodyState.of(request).rereadableRequest;
    if (kept != null) {
      kept.parseWith(providers);
    }
  }

  /** The largest body that is taken, in bytes. */
  public int maxBytes() {
    return maxBytes;
  }

  /** The body bytes as received, before any decompression; empty when there is none. */
  public static byte[] received(ContainerRequestContext request) {
    return Objects.requireNonNullElse(BodyState.of(request).body, new byte[0]);
  }

  /**
   * Reads the body, unless that was done before.
   *
   * @throws ProblemException 413 {@code payload-too-large} beyond the limit before or after
   *     decompression, 400 {@code unreadable-body} for a body that is shorter or longer than
   *     announced and for corrupt gzip, 415 for another coding
   */
  public void read(ContainerRequestContext request, HttpServletRequest servletRequest) {
    if (BodyState.of(request).body != null) {
      return;
    }
    byte[] received = read(request.getEntityStream());
    byte[] consumed = received.length == 0 ? FormRequest.consumedOf(servletRequest) : new byte[0];
    if (consumed.length > 0) {
      received = consumed;
    } else {
      requireWhole(request, received.length);
    }
    byte[] decoded = decode(request, received);
    BodyState.of(request).body = received;
    request.setEntityStream(new ByteArrayInputStream(decoded));
    FormRequest.takeParametersFrom(decoded, servletRequest);
  }

  /**
   * The body of a request that reaches no resource method, in whatever coding it was sent.
   *
   * @throws ProblemException 413 {@code payload-too-large}, 400 {@code unreadable-body}, 415 for a
   *     transfer coding other than chunked
   */
  public byte[] asSent(HttpServletRequest request) throws IOException {
    byte[] received = read(request.getInputStream());
    requireWhole(
        request.getContentLengthLong(), request.getHeader("Transfer-Encoding"), received.length);
    return received;
  }

  /**
   * Writes the body to a file. For the fingerprint its SHA-256 stands for it, and the operation
   * gets no other body.
   *
   * @throws ProblemException as {@link #read}
   */
  public void readToFile(ContainerRequestContext request, Path file, long limit)
      throws IOException {
    if (request.getLength() > limit) {
      throw tooLarge(limit);
    }
    MessageDigest digest = Sha256.digest();
    long length = 0;
    try (OutputStream out = new DigestOutputStream(Files.newOutputStream(file), digest)) {
      InputStream in = request.getEntityStream();
      byte[] part = nextOf(in);
      while (part.length > 0) {
        length += part.length;
        if (length > limit) {
          throw tooLarge(limit);
        }
        out.write(part);
        part = nextOf(in);
      }
    }
    requireWhole(request, length);
    BodyState.of(request).body = digest.digest();
    request.setEntityStream(InputStream.nullInputStream());
  }

  private static byte[] nextOf(InputStream in) {
    try {
      return in == null ? new byte[0] : in.readNBytes(FILE_BUFFER);
    } catch (IOException e) {
      throw unreadable("The connection broke before the body was complete.");
    }
  }

  private static void requireWhole(ContainerRequestContext request, long received) {
    requireWhole(request.getLength(), request.getHeaderString("Transfer-Encoding"), received);
  }

  /**
   * Rejects a truncated body. A server, or a filter that has read it before, may report no error.
   */
  private static void requireWhole(long announced, String transfer, long received) {
    if (announced >= 0 && announced != received) {
      throw unreadable("The body's length differs from its Content-Length.");
    }
    if (transfer != null && !transfer.strip().equalsIgnoreCase("chunked")) {
      throw new ProblemException(
          CommonProblem.UNSUPPORTED_MEDIA_TYPE, "The only supported Transfer-Encoding is chunked.");
    }
  }

  private byte[] decode(ContainerRequestContext request, byte[] received) {
    String coding = request.getHeaderString(HttpHeaders.CONTENT_ENCODING);
    if (coding == null || coding.isBlank() || coding.strip().equalsIgnoreCase("identity")) {
      return received;
    }
    String name = coding.strip().toLowerCase(Locale.ROOT);
    if (!name.equals("gzip") && !name.equals("x-gzip")) {
      throw new ProblemException(
          CommonProblem.UNSUPPORTED_MEDIA_TYPE, "The only supported Content-Encoding is gzip.");
    }
    request.getHeaders().remove(HttpHeaders.CONTENT_ENCODING);
    try (Gunzip plain = new Gunzip(received)) {
      byte[] decoded = bounded(plain);
      plain.requireEnd();
      return decoded;
    } catch (IOException e) {
      throw unreadable("The gzip data of the body is corrupt.");
    }
  }

  /**
   * Closes two gaps of {@link GZIPInputStream}: it ignores garbage after the last gzip member, and
   * it recurses for each empty member, so that many of them overflow the stack.
   */
  private static final class Gunzip extends GZIPInputStream {

    private static final int TRAILER_BYTES = 8;
    private static final int MAX_EMPTY_IN_A_ROW = 100;

    private int depth;

    /** One buffer holds everything: what is left of it is what is left of the stream. */
    Gunzip(byte[] packed) throws IOException {
      super(new ByteArrayInputStream(packed), Math.max(1, packed.length));
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (depth > MAX_EMPTY_IN_A_ROW) {
        throw new ZipException("too many members that hold nothing");
      }
      depth++;
      try {
        return super.read(into, offset, length);
      } finally {
        depth--;
      }
    }

    void requireEnd() throws ZipException {
      if (inf.getRemaining() != TRAILER_BYTES) {
        throw new ZipException("something stands behind the last member");
      }
    }
  }

  private byte[] read(InputStream body) {
    if (body == null) {
      return new byte[0];
    }
    try {
      return bounded(body);
    } catch (IOException e) {
      throw unreadable("The connection broke before the body was complete.");
    }
  }

  private byte[] bounded(InputStream in) throws IOException {
    byte[] bytes = readJustBeyond(in, maxBytes);
    if (bytes.length > maxBytes) {
      throw tooLarge(maxBytes);
    }
    return bytes;
  }

  private static ProblemException tooLarge(long limit) {
    return new ProblemException(
        CommonProblem.PAYLOAD_TOO_LARGE, "A request body may have at most " + limit + " bytes.");
  }

  /** So many bytes of the stream, and one more if there are more. */
  static byte[] readJustBeyond(InputStream in, int limit) throws IOException {
    return in.readNBytes((int) Math.min(limit + 1L, Integer.MAX_VALUE));
  }

  private static ProblemException unreadable(String detail) {
    return new ProblemException(CommonProblem.UNREADABLE_BODY, detail);
  }
}
