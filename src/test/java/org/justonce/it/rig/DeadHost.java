package org.justonce.it.rig;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/** A port on loopback that behaves like a failed machine. */
public final class DeadHost implements AutoCloseable {

  private static final int CONNECT_MS = 200;

  private final ServerSocket listener;
  private final List<Socket> queued = new ArrayList<>();

  private DeadHost(int backlog) throws IOException {
    listener = new ServerSocket(0, backlog, InetAddress.getLoopbackAddress());
  }

  /** Its kernel accepts connections, and nothing responds. */
  public static DeadHost frozen() throws IOException {
    return new DeadHost(1000);
  }

  /** Its queue of connections is full, so the kernel drops each SYN. */
  public static DeadHost droppingPackets() throws IOException {
    DeadHost host = new DeadHost(1);
    while (true) {
      Socket socket = new Socket();
      host.queued.add(socket);
      try {
        socket.connect(host.listener.getLocalSocketAddress(), CONNECT_MS);
      } catch (SocketTimeoutException _) {
        return host;
      }
    }
  }

  public int port() {
    return listener.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : queued) {
      socket.close();
    }
    listener.close();
  }
}
