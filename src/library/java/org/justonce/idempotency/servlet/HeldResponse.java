package org.justonce.idempotency.servlet;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.Optional;

/**
 * A servlet response that sends nothing while an operation with a key runs, because the transaction
 * may still fail. To the operation it looks like the server's own: a flush or a redirect commits
 * it, and so fixes its status. Before {@link #hold} and after {@link #endHold}, all calls pass
 * through.
 */
final class HeldResponse extends HttpServletResponseWrapper {

  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private final ServletOutputStream stream = new HeldStream();

  private final int maxBytes;

  private PrintWriter writer;
  private boolean holding;
  private long contentLength = Long.MAX_VALUE;
  private boolean committed;
  private boolean closed;
  private boolean overflowed;
  private Optional<String> error = Optional.empty();

  /** A body with more than {@code maxBytes} cannot be held, and is sent at once. */
  HeldResponse(HttpServletResponse response, int maxBytes) {
    super(response);
    this.maxBytes = maxBytes;
  }

  void hold() {
    holding = true;
  }

  /** Ends the operation's part. What is held waits for {@link #release} or {@link #discard}. */
  void endHold() {
    if (writer != null && holding) {
      boolean wasCommitted = committed;
      writer.flush();
      committed = wasCommitted;
    }
    holding = false;
  }

  /** Whether the operation has fixed the status, so that Jakarta REST could not replace it. */
  boolean hasFinalStatus() {
    return committed || super.isCommitted();
  }

  /** Whether the operation has finished the body, so that an entity could not be added to it. */
  boolean isClosed() {
    return closed;
  }

  boolean isHolding() {
    return holding;
  }

  boolean hasOverflowed() {
    return overflowed;
  }

  byte[] body() {
    return body.toByteArray();
  }

  /** The message of {@link #sendError}, which is an empty string if the call had none. */
  Optional<String> error() {
    return error;
  }

  /** Sends what is held, if anything is. */
  void release(int status) throws IOException {
    if (error.filter(String::isEmpty).isPresent()) {
      super.sendError(status);
    } else if (error.isPresent()) {
      super.sendError(status, error.get());
    } else if (body.size() > 0) {
      super.setStatus(status);
      body.writeTo(super.getOutputStream());
    }
    forget();
  }

  /** Drops what is held, so that another response can be sent. */
  void discard() {
    endHold();
    if (body.size() > 0
        && !super.isCommitted()
        && (containsHeader(HttpHeaders.CONTENT_LENGTH)
            || containsHeader(HttpHeaders.CONTENT_ENCODING))) {
      super.reset();
    }
    forget();
  }

  /** Drops the body and the error page, and leaves the headers as they are. */
  void forget() {
    body.reset();
    error = Optional.empty();
    committed = false;
    closed = false;
  }

  @Override
  public boolean isCommitted() {
    return (holding && committed) || super.isCommitted();
  }

  @Override
  public void setStatus(int status) {
    if (!isCommitted()) {
      super.setStatus(status);
    }
  }

  @Override
  public void setContentLength(int length) {
    setContentLengthLong(length);
  }

  @Override
  public void setContentLengthLong(long length) {
    if (holding) {
      contentLength = length < 0 ? Long.MAX_VALUE : length;
    } else {
      super.setContentLengthLong(length);
    }
  }

  @Override
  public void flushBuffer() throws IOException {
    if (holding) {
      committed = true;
    } else {
      super.flushBuffer();
    }
  }

  @Override
  public void resetBuffer() {
    if (isCommitted()) {
      throw new IllegalStateException("The response is committed.");
    }
    if (writer != null && holding) {
      writer.flush();
    }
    forget();
    super.resetBuffer();
  }

  @Override
  public void reset() {
    resetBuffer();
    super.reset();
  }

  @Override
  public void sendRedirect(String location) throws IOException {
    if (holding) {
      closeWith(SC_FOUND);
      setHeader(HttpHeaders.LOCATION, location);
    } else {
      super.sendRedirect(location);
    }
  }

  @Override
  public void sendError(int status) throws IOException {
    if (holding) {
      holdError(status, "");
    } else {
      super.sendError(status);
    }
  }

  @Override
  public void sendError(int status, String message) throws IOException {
    if (holding) {
      holdError(status, Objects.toString(message, ""));
    } else {
      super.sendError(status, message);
    }
  }

  /** Lets {@link #release} send the server's error page. */
  void holdError(int status, String message) {
    closeWith(status);
    error = Optional.of(message);
  }

  private void closeWith(int status) {
    resetBuffer();
    setStatus(status);
    committed = true;
    closed = true;
  }

  @Override
  public ServletOutputStream getOutputStream() throws IOException {
    return holding ? stream : super.getOutputStream();
  }

  @Override
  @SuppressWarnings("JdkObsolete") // the Servlet API demands an UnsupportedEncodingException
  public PrintWriter getWriter() throws IOException {
    if (writer == null && holding) {
      setCharacterEncoding(getCharacterEncoding());
      writer = new PrintWriter(new OutputStreamWriter(stream, getCharacterEncoding()));
    }
    return holding ? writer : super.getWriter();
  }

  private final class HeldStream extends ServletOutputStream {

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (!holding || overflowed) {
        getResponse().getOutputStream().write(bytes, offset, length);
      } else if (!closed) {
        body.write(bytes, offset, length);
        committed |= body.size() >= Math.min(contentLength, getBufferSize());
        if (body.size() > maxBytes) {
          overflowed = true;
          body.writeTo(getResponse().getOutputStream());
          body.reset();
        }
      }
    }

    @Override
    public void flush() throws IOException {
      flushBuffer();
    }

    @Override
    public void close() throws IOException {
      if (holding) {
        committed = true;
        closed = true;
      } else {
        getResponse().getOutputStream().close();
      }
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void setWriteListener(WriteListener listener) {
      throw new IllegalStateException("An idempotent operation must respond synchronously.");
    }
  }
}
