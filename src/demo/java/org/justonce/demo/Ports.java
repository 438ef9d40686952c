package org.justonce.demo;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;

/** Checks whether a TCP port accepts connections. */
final class Ports {

  private static final int TIMEOUT_MS = 5_000;

  private Ports() {}

  static boolean isOpen(URI address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), TIMEOUT_MS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
