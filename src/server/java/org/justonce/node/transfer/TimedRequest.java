package org.justonce.node.transfer;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.Part;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * A request whose body is read through its {@link Transfer}. The server's own form parser would
 * bypass that, so {@code FormFilter} replaces it wherever forms are expected.
 */
final class TimedRequest extends HttpServletRequestWrapper {

  private final Transfer transfer;
  private ServletInputStream body;
  private BufferedReader reader;

  TimedRequest(HttpServletRequest request, Transfer transfer) {
    super(request);
    this.transfer = transfer;
  }

  @Override
  public ServletInputStream getInputStream() throws IOException {
    if (body == null) {
      body = new TimedInput(super.getInputStream());
    }
    return body;
  }

  @Override
  @SuppressWarnings("JdkObsolete") // the Servlet API demands an UnsupportedEncodingException
  public BufferedReader getReader() throws IOException {
    if (reader == null) {
      String charset = Objects.requireNonNullElse(getCharacterEncoding(), "ISO-8859-1");
      reader = new BufferedReader(new InputStreamReader(getInputStream(), charset));
    }
    return reader;
  }

  /** The server reads all parts in one call, which gets the time that their length allows. */
  @Override
  public Collection<Part> getParts() throws IOException {
    List<Part> parts = new ArrayList<>();
    long length = Math.min(Math.max(1, getContentLengthLong()), Integer.MAX_VALUE);
    transfer.receive(
        length,
        () -> {
          try {
            parts.addAll(super.getParts());
          } catch (ServletException e) {
            throw new IOException(e.getMessage(), e);
          }
          return length;
        });
    return parts;
  }

  private final class TimedInput extends ServletInputStream {
    private final ServletInputStream in;

    TimedInput(ServletInputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      return length == 0 ? 0 : (int) transfer.receive(0, () -> in.read(into, offset, length));
    }

    @Override
    public boolean isFinished() {
      return in.isFinished();
    }

    @Override
    public boolean isReady() {
      return in.isReady();
    }

    @Override
    public void setReadListener(ReadListener listener) {
      in.setReadListener(listener);
    }
  }
}
