package org.justonce.it.rig;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.justonce.fixture.UncheckedIo;

/** A connection on which a test sends bytes that no HTTP client would send. */
public final class Wire implements AutoCloseable {

  private static final Duration LONGEST = Duration.ofSeconds(90);

  private final Socket socket;

  private Wire(Socket socket) {
    this.socket = socket;
  }

  public static Wire to(AppServer server) {
    try {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.setup().httpPort());
      socket.setSoTimeout(Math.toIntExact(LONGEST.toMillis()));
      return new Wire(socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A connection that takes only a few kilobytes of a response until {@link #answer} is called. */
  public static Wire withSmallWindowTo(AppServer server) {
    Socket socket = new Socket();
    UncheckedIo.run(
        () -> {
          socket.setReceiveBufferSize(1024);
          socket.setSoTimeout(Math.toIntExact(LONGEST.toMillis()));
          socket.connect(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), server.setup().httpPort()));
        });
    return new Wire(socket);
  }

  /** Sends a text, of which each line ends as HTTP has it. */
  public Wire send(String text) {
    return send(text.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1));
  }

  public Wire send(byte[] bytes) {
    try {
      socket.getOutputStream().write(bytes);
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Tells the server that no more will come; it may still answer. */
  public Wire finish() {
    try {
      socket.shutdownOutput();
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Everything that the server sends until it closes the connection; empty when that is nothing.
   */
  public String answer() {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    try {
      socket.getInputStream().transferTo(received);
    } catch (IOException e) {
      // a reset connection: what came before it is the answer
    }
    return received.toString(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() {
    UncheckedIo.run(socket::close);
  }
}
