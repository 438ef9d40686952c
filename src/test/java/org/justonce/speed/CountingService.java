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
 * A minimal HTTP upstream for the gateway benchmark, which responds to each request with a new
 * number. It uses one thread per connection.
 */
final class CountingService implements AutoCloseable {

  private static final String CONTENT_LENGTH = "content-length:";

  private final ServerSocket listener = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
  private final AtomicLong requestCount = new AtomicLong();

  CountingService() throws IOException {
    startDaemon(this::accept);
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + listener.getLocalPort());
  }

  long requestCount() {
    return requestCount.get();
  }

  private interface IoTask {
    void run() throws IOException;
  }

  private static void startDaemon(IoTask work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException e) {
                // the socket was closed; a client that misses a response reports the failure
              }
            });
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() throws IOException {
    while (!listener.isClosed()) {
      Socket socket = listener.accept();
      socket.setTcpNoDelay(true);
      startDaemon(() -> serve(socket));
    }
  }

  private void serve(Socket socket) throws IOException {
    try (socket;
        var in =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1))) {
      long length = 0;
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.regionMatches(true, 0, CONTENT_LENGTH, 0, CONTENT_LENGTH.length())) {
          length = Long.parseLong(line.substring(CONTENT_LENGTH.length()).strip());
        } else if (line.isEmpty() && in.skip(length) == length) {
          String body = "{\"number\":" + requestCount.incrementAndGet() + "}";
          String response =
              "HTTP/1.1 201 Created\r\nContent-Type: application/json\r\nLocation: /b\r\nContent-Length: "
                  + body.length()
                  + "\r\n\r\n"
                  + body;
          socket.getOutputStream().write(response.getBytes(StandardCharsets.ISO_8859_1));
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
