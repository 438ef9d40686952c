package org.justonce.it.rig;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Free ports on loopback, below the range from which the system takes its own. Each run has a block
 * for itself, so that a server that is down for a while finds its port free again also when other
 * runs start servers on the machine; the first port of a block, held until the end, says so.
 */
public final class Ports {

  private static final int LOWEST = 12_000;
  private static final int HIGHEST = 32_000;

  /** A run never reuses a port, and the proof tier takes more than 400. */
  private static final int BLOCK = 1_000;

  private static final Set<Integer> WELL_KNOWN = Set.of(18_080, 28_080);

  private static final ServerSocket BLOCK_OF_THIS_RUN = takeBlock();
  private static final AtomicInteger LAST = new AtomicInteger(BLOCK_OF_THIS_RUN.getLocalPort());

  private Ports() {}

  private static ServerSocket takeBlock() {
    int blocks = (HIGHEST - LOWEST) / BLOCK;
    int first = ThreadLocalRandom.current().nextInt(blocks);
    for (int i = 0; i < blocks; i++) {
      int port = LOWEST + (first + i) % blocks * BLOCK;
      try {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
      } catch (IOException e) {
        // another run's
      }
    }
    throw new IllegalStateException("no block of ports is free");
  }

  /** A port that nobody listens on now, and that nobody else was given. */
  public static int free() {
    while (true) {
      int port = LAST.incrementAndGet();
      if (port >= BLOCK_OF_THIS_RUN.getLocalPort() + BLOCK) {
        throw new IllegalStateException("this run has used all its ports");
      }
      if (!WELL_KNOWN.contains(port) && isFree(port)) {
        return port;
      }
    }
  }

  /** Whether nobody listens on the port. */
  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
