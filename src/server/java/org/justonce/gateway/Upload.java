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
import java.util.function.Supplier;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;
import org.justonce.throttle.FairQueue;

/**
 * A request body, received completely before its idempotency key is claimed. It is held in memory
 * and, if large, in a temporary file. It can be read repeatedly, but not concurrently.
 */
final class Upload implements AutoCloseable {

  static final Upload EMPTY = new Upload(new byte[0]);

  private static final int BUFFER_BYTES = 1 << 16;

  private final byte[] memoryPart;
  private long length;
  private FileChannel overflowFile;
  private Runnable releasePermit = () -> {};

  Upload(byte[] memoryPart) {
    this.memoryPart = memoryPart;
    this.length = memoryPart.length;
  }

  /**
   * Reads the body of the request.
   *
   * @param maxMemoryBytes the size above which the body overflows to a file
   * @param streamPermits a body that needs a file takes a permit from here, and holds it until it
   *     is closed
   * @throws ProblemException 400 {@code unreadable-body}; 413 above the limit; 415; 503 {@code
   *     overloaded}
   */
  static Upload receive(
      HttpServletRequest request,
      int maxMemoryBytes,
      long maxBytes,
      Supplier<Optional<FairQueue.Permit>> streamPermits)
      throws IOException {
    String coding = request.getHeader("Transfer-Encoding");
    if (coding != null && !coding.strip().equalsIgnoreCase("chunked")) {
      throw new ProblemException(
          CommonProblem.UNSUPPORTED_MEDIA_TYPE, "The only supported Transfer-Encoding is chunked.");
    }
    InputStream in = request.getInputStream();
    Upload upload = new Upload(read(in, (int) Math.min(maxMemoryBytes, maxBytes)));
    try {
      for (byte[] chunk = read(in, 1); chunk.length > 0; chunk = read(in, BUFFER_BYTES)) {
        if (Math.max(upload.length + chunk.length, request.getContentLengthLong()) > maxBytes) {
          throw new ProblemException(
              CommonProblem.PAYLOAD_TOO_LARGE,
              "A request body may have at most " + maxBytes + " bytes.");
        }
        upload.append(chunk, streamPermits);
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

  private void append(byte[] chunk, Supplier<Optional<FairQueue.Permit>> streamPermits) {
    try {
      if (overflowFile == null) {
        releasePermit = streamPermits.get().orElseThrow(UpstreamService::tooManyStreams)::close;
        // On Unix the file is unlinked at once, so a killed node leaves nothing behind.
        overflowFile =
            FileChannel.open(
                Files.createTempFile("justonce-upload", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
      }
      Channels.newOutputStream(overflowFile).write(chunk);
      length += chunk.length;
    } catch (IOException e) {
      Log.of(Upload.class).warn("Cannot write an upload to a temporary file", e);
      throw new ProblemException(
          IdempotencyProblem.OVERLOADED, "There is no room for this upload now.");
    }
  }

  long length() {
    return length;
  }

  /** Returns the body, or empty if it overflowed to a file. */
  Optional<byte[]> bytes() {
    return overflowFile == null ? Optional.of(memoryPart) : Optional.empty();
  }

  /** Opens the body at its beginning. */
  InputStream open() throws IOException {
    InputStream first = new ByteArrayInputStream(memoryPart);
    return overflowFile == null
        ? first
        : new SequenceInputStream(
            first, CloseShieldInputStream.wrap(Channels.newInputStream(overflowFile.position(0))));
  }

  @Override
  public void close() {
    IOUtils.closeQuietly(overflowFile);
    releasePermit.run();
  }
}
