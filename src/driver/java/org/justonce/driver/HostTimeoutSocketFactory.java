package org.justonce.driver;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;

/**
 * Gives each database host the whole {@code connectTimeout} to accept a connection, and as long
 * again for its first byte. Then the driver goes on to the next host.
 *
 * <p>By itself, pgJDBC 42.7.11 to 42.7.15 shares one timeout between all hosts, so after a host
 * that drops packets the others get a millisecond. And it waits for {@code socketTimeout} on a
 * frozen host, which accepts connections and says nothing.
 */
public final class HostTimeoutSocketFactory extends SocketFactory {

  private final int timeoutMs;

  /** The driver calls this with the properties of the connection. */
  public HostTimeoutSocketFactory(Properties connection) {
    int seconds = Integer.parseInt(connection.getProperty("connectTimeout"));
    this.timeoutMs = Math.toIntExact(TimeUnit.SECONDS.toMillis(seconds));
  }

  @Override
  public Socket createSocket() {
    return new HostSocket();
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw onlyUnconnected();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
    throw onlyUnconnected();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    throw onlyUnconnected();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
    throw onlyUnconnected();
  }

  private static UnsupportedOperationException onlyUnconnected() {
    return new UnsupportedOperationException("The driver connects its sockets itself");
  }

  /** After a {@link SocketTimeoutException} the driver would try the same host without TLS. */
  private static SocketException hostFailure(SocketTimeoutException timeout) {
    return new SocketException(timeout.getMessage(), timeout);
  }

  private final class HostSocket extends Socket {

    private boolean hasResponded;

    @Override
    public void connect(SocketAddress host, int driversTimeoutMs) throws IOException {
      try {
        super.connect(host, timeoutMs);
      } catch (SocketTimeoutException e) {
        throw hostFailure(e);
      }
    }

    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        // The driver and TLS read only into buffers.
        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
          if (hasResponded) {
            return in.read(buffer, offset, length);
          }
          int driversTimeoutMs = getSoTimeout();
          setSoTimeout(timeoutMs);
          try {
            int count = in.read(buffer, offset, length);
            hasResponded = true;
            setSoTimeout(driversTimeoutMs);
            return count;
          } catch (SocketTimeoutException e) {
            throw hostFailure(e);
          }
        }
      };
    }
  }
}
