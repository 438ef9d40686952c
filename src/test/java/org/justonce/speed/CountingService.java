package org.justonce.speed;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A service that costs next to nothing, so that all that is measured is the gateway: it answers
 * each request with a new number. A thread for each connection.
 */
final class CountingService implements AutoCloseable {

  private static final String LENGTH = "content-length:";

  private final ServerSocket listener = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
  private final AtomicLong requests = new AtomicLong();

  CountingService() throws IOException {
    begin(this::accept);
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + listener.getLocalPort());
  }

  long requests() {
    return requests.get();
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void begin(Work work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException e) {
                // the socket is closed; a caller that misses an answer says so
              }
            });
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() throws IOException {
    while (!listener.isClosed()) {
      Socket socket = listener.accept();
      socket.setTcpNoDelay(true);
      begin(() -> serve(socket));
    }
  }

  private void serve(Socket socket) throws IOException {
    try (socket;
        var in =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1))) {
      long length = 0;
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
          length = Long.parseLong(line.substring(LENGTH.length()).strip());
        } else if (line.isEmpty() && in.skip(length) == length) {
          String body = "{\"number\":" + requests.incrementAndGet() + "}";
          String answer =
              "HTTP/1.1 201 Created\r\nContent-Type: application/json\r\nLocation: /b\r\nContent-Length: "
                  + body.length()
                  + "\r\n\r\n"
                  + body;
          socket.getOutputStream().write(answer.getBytes(StandardCharsets.ISO_8859_1));
          length = 0;
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
