package org.justonce.gateway;

import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;

/**
 * The body of a request, whole before the key is claimed: in memory, or in a temporary file if it
 * is large. One thread reads it, one time after the other.
 */
final class Upload implements AutoCloseable {

  static final Upload NONE = new Upload(new byte[0]);

  private static final int BUFFER_BYTES = 1 << 16;

  private final byte[] start;
  private long length;
  private FileChannel rest;
  private Runnable end = () -> {};

  Upload(byte[] start) {
    this.start = start;
    this.length = start.length;
  }

  /**
   * Reads it.
   *
   * @param inMemory bytes up to which it needs no file
   * @param streams of which one with a file takes one
   * @throws ProblemException 400 {@code unreadable-body}; 413 above the limit; 415; 503 {@code
   *     overloaded}
   */
  static Upload of(HttpServletRequest request, int inMemory, long limit, Semaphore streams)
      throws IOException {
    String coding = request.getHeader("Transfer-Encoding");
    if (coding != null && !coding.strip().equalsIgnoreCase("chunked")) {
      throw new ProblemException(
          CommonProblem.UNSUPPORTED_MEDIA_TYPE, "The only supported Transfer-Encoding is chunked.");
    }
    InputStream in = request.getInputStream();
    Upload upload = new Upload(read(in, (int) Math.min(inMemory, limit)));
    try {
      for (byte[] more = read(in, 1); more.length > 0; more = read(in, BUFFER_BYTES)) {
        if (Math.max(upload.length + more.length, request.getContentLengthLong()) > limit) {
          throw new ProblemException(
              CommonProblem.PAYLOAD_TOO_LARGE,
              "A request body may have at most " + limit + " bytes.");
        }
        upload.append(more, streams);
      }
      if (request.getContentLengthLong() >= 0 && request.getContentLengthLong() != upload.length) {
        throw new ProblemException(
            CommonProblem.UNREADABLE_BODY, "The body's length differs from its Content-Length.");
      }
      return upload;
    } catch (RuntimeException e) {
      upload.close();
      throw e;
    }
  }

  private static byte[] read(InputStream in, int bytes) {
    try {
      return in.readNBytes(bytes);
    } catch (IOException e) {
      throw new ProblemException(
          CommonProblem.UNREADABLE_BODY, "The connection broke before the body was complete.");
    }
  }

  private void append(byte[] more, Semaphore streams) {
    try {
      if (rest == null) {
        if (!streams.tryAcquire()) {
          throw Service.tooManyStreams();
        }
        end = streams::release;
        // on Unix it loses its name at once, so that a killed node leaves nothing behind
        rest =
            FileChannel.open(
                Files.createTempFile("justonce-upload", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
      }
      Channels.newOutputStream(rest).write(more);
      length += more.length;
    } catch (IOException e) {
      Log.of(Upload.class).warn("Cannot write an upload to a temporary file", e);
      throw new ProblemException(
          IdempotencyProblem.OVERLOADED, "There is no room for this upload now.");
    }
  }

  long length() {
    return length;
  }

  /** Empty if it is too large for memory. */
  Optional<byte[]> bytes() {
    return rest == null ? Optional.of(start) : Optional.empty();
  }

  /** From its beginning. */
  InputStream open() throws IOException {
    InputStream first = new ByteArrayInputStream(start);
    return rest == null
        ? first
        : new SequenceInputStream(
            first, CloseShieldInputStream.wrap(Channels.newInputStream(rest.position(0))));
  }

  @Override
  public void close() {
    IOUtils.closeQuietly(rest);
    end.run();
  }
}
