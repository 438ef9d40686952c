package org.justonce.node.transfer;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import org.justonce.platform.Log;

/** A response that is written through its request's {@link Transfer}. */
final class TimedResponse extends HttpServletResponseWrapper {

  private static final Log LOG = Log.of(TimedResponse.class);

  /** A larger write is made in slices, so that the caller's progress shows. */
  private static final int SLICE_BYTES = 64 << 10;

  private final Transfer transfer;

  /** The stream or the writer that the application has asked for; null if neither. */
  private Closeable output;

  private boolean isEndedByServer;
  private boolean isCallerGone;

  TimedResponse(HttpServletResponse response, Transfer transfer) {
    super(response);
    this.transfer = transfer;
  }

  /** An operation on the server's response. */
  private interface Write {
    void run() throws IOException;
  }

  private void send(int bytes, Write write) throws IOException {
    try {
      transfer.send(
          bytes,
          () -> {
            write.run();
            return bytes;
          });
    } catch (IOException e) {
      isCallerGone = true;
      throw e;
    }
  }

  /** Whether a write has failed, so that nobody would read an error page. */
  boolean isCallerGone() {
    return isCallerGone;
  }

  /**
   * Sends what is still buffered. The server would do that after the last filter, where nothing
   * limits its wait.
   */
  void finish() {
    try {
      if (!isEndedByServer) {
        (output == null ? getOutputStream() : output).close();
      }
    } catch (IOException e) {
      LOG.trace("The caller has closed the connection", e);
    }
  }

  @Override
  public ServletOutputStream getOutputStream() throws IOException {
    ServletOutputStream stream = super.getOutputStream();
    if (!(output instanceof TimedOutput)) {
      output = new TimedOutput(stream);
    }
    return (ServletOutputStream) output;
  }

  @Override
  public PrintWriter getWriter() throws IOException {
    PrintWriter writer = super.getWriter();
    if (!(output instanceof PrintWriter)) {
      output = new PrintWriter(new TimedWriter(writer));
    }
    return (PrintWriter) output;
  }

  /** Keeps the decision of {@link RequestFraming} to close the connection. */
  @Override
  public void reset() {
    String connection = getHeader("Connection");
    super.reset();
    if (connection != null) {
      setHeader("Connection", connection);
    }
    output = null;
  }

  /** Faces sets a status after each write that has failed, and Open Liberty would warn of it. */
  @Override
  public void setStatus(int status) {
    if (!isCommitted()) {
      super.setStatus(status);
    }
  }

  @Override
  public void flushBuffer() throws IOException {
    send(0, super::flushBuffer);
  }

  @Override
  public void sendError(int status) throws IOException {
    endWithError(() -> super.sendError(status));
  }

  @Override
  public void sendError(int status, String message) throws IOException {
    endWithError(() -> super.sendError(status, message));
  }

  /** Payara would log a stack trace for each error page that it cannot send. */
  private void endWithError(Write sendError) throws IOException {
    isEndedByServer = true;
    if (!isCallerGone) {
      send(0, sendError);
    }
  }

  @Override
  public void sendRedirect(String location) throws IOException {
    isEndedByServer = true;
    send(0, () -> super.sendRedirect(location));
  }

  private final class TimedOutput extends ServletOutputStream {
    private final ServletOutputStream out;

    TimedOutput(ServletOutputStream out) {
      this.out = out;
    }

    @Override
    public void write(int value) throws IOException {
      send(1, () -> out.write(value));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      send(
          length,
          () -> {
            int sent = 0;
            for (; length - sent > SLICE_BYTES; sent += SLICE_BYTES) {
              out.write(bytes, offset + sent, SLICE_BYTES);
              transfer.recordProgress();
            }
            out.write(bytes, offset + sent, length - sent);
          });
    }

    @Override
    public void flush() throws IOException {
      send(0, out::flush);
    }

    @Override
    public void close() throws IOException {
      send(0, out::close);
    }

    @Override
    public boolean isReady() {
      return out.isReady();
    }

    @Override
    public void setWriteListener(WriteListener listener) {
      out.setWriteListener(listener);
    }
  }

  private final class TimedWriter extends Writer {
    private final PrintWriter out;

    TimedWriter(PrintWriter out) {
      this.out = out;
    }

    @Override
    public void write(char[] characters, int offset, int length) throws IOException {
      send(length, () -> out.write(characters, offset, length));
    }

    @Override
    public void flush() throws IOException {
      send(0, out::flush);
    }

    @Override
    public void close() throws IOException {
      send(0, out::close);
    }
  }
}
