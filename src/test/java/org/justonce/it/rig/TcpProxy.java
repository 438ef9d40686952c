package org.justonce.it.rig;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.justonce.fixture.Ports;

/** A way to another port that can be cut and mended: connections break, new ones are refused. */
public final class TcpProxy implements AutoCloseable {

  private static final int BUFFER = 8192;

  private final int port = Ports.free();
  private volatile int target;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private ServerSocket listener;
  private boolean held;
  private String mark = "";
  private int marksUntilHeld;
  private volatile Duration delay = Duration.ZERO;

  private TcpProxy(int target) {
    this.target = target;
  }

  /** Opens a way to a port on loopback. */
  public static TcpProxy to(int target) {
    TcpProxy proxy = new TcpProxy(target);
    proxy.mend();
    return proxy;
  }

  public int port() {
    return port;
  }

  /** Takes connections again. */
  public synchronized void mend() {
    try {
      listener = new ServerSocket();
      listener.setReuseAddress(true);
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      ServerSocket current = listener;
      run("accept", () -> accept(current));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Lets nothing through, in either direction; connections stay open. */
  public void hold() {
    synchronized (sockets) {
      held = true;
    }
  }

  /**
   * Holds once these bytes have passed so often, or a little later: what has passed last gets no
   * answer.
   */
  public void holdAfter(byte[] bytes, int times) {
    synchronized (sockets) {
      mark = new String(bytes, StandardCharsets.ISO_8859_1);
      marksUntilHeld = times;
    }
  }

  public boolean isHeld() {
    synchronized (sockets) {
      return held;
    }
  }

  private void countMarks(byte[] bytes, int length) {
    synchronized (sockets) {
      if (marksUntilHeld > 0) {
        String passing = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
        marksUntilHeld -= passing.split(Pattern.quote(mark), -1).length - 1;
        held = marksUntilHeld <= 0;
      }
    }
  }

  /** Lets through what was held, and goes on. */
  public void release() {
    synchronized (sockets) {
      held = false;
      sockets.notifyAll();
    }
  }

  /** Breaks all connections and refuses new ones. */
  public synchronized void cut() {
    close(listener);
    sockets.forEach(TcpProxy::close);
    sockets.clear();
  }

  /** Breaks all connections by a reset, as a router does that forgets them; takes new ones. */
  public void reset() {
    for (Socket socket : sockets) {
      try {
        socket.setSoLinger(true, 0);
      } catch (SocketException e) {
        // it has ended by itself
      }
      close(socket);
    }
    sockets.removeIf(Socket::isClosed);
  }

  /**
   * Ends all connections from its side, as a proxy does that has kept them for long. What clients
   * send at that moment still arrives, and its answer is lost.
   */
  public void hangUpOnClients() {
    hangUp(socket -> socket.getLocalPort() == port);
  }

  /** The same towards the target, whose answers still arrive. */
  public void hangUpOnTarget() {
    hangUp(socket -> socket.getLocalPort() != port);
  }

  private void hangUp(Predicate<Socket> which) {
    sockets.removeIf(Socket::isClosed);
    for (Socket socket : sockets) {
      if (which.test(socket)) {
        try {
          socket.shutdownOutput();
        } catch (IOException e) {
          // it has ended by itself
        }
      }
    }
  }

  /** From now on lets everything through later, in its order; zero for at once. */
  public void delay(Duration by) {
    delay = by;
  }

  @Override
  public void close() {
    cut();
  }

  private void accept(ServerSocket from) throws IOException {
    while (true) {
      Socket near = from.accept();
      sockets.add(near);
      run("connect", () -> connect(near, from));
    }
  }

  /** Breaks the connection when nobody listens at its end. */
  private void connect(Socket near, ServerSocket from) throws IOException {
    try {
      Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
      sockets.add(far);
      if (from.isClosed()) {
        cut();
      }
      run("to", () -> copy(near, far));
      copy(far, near);
    } finally {
      near.close();
    }
  }

  private void copy(Socket from, Socket to) throws IOException {
    try (from;
        to) {
      // Otherwise the second segment of a response waits 40 ms for the delayed acknowledgement.
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] bytes = new byte[BUFFER];
      for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
        awaitRelease();
        countMarks(bytes, length);
        LockSupport.parkNanos(delay.toNanos());
        out.write(bytes, 0, length);
      }
    }
  }

  private void awaitRelease() throws IOException {
    synchronized (sockets) {
      while (held) {
        try {
          sockets.wait();
        } catch (InterruptedException e) {
          throw new InterruptedIOException();
        }
      }
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  /** Ends silently when its connection does. */
  private static void run(String name, Work work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException e) {
                Thread.currentThread().interrupt();
              }
            },
            "proxy-" + name);
    thread.setDaemon(true);
    thread.start();
  }

  private static void close(AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** For new connections; those that are open stay where they are. */
  public void leadTo(int other) {
    target = other;
  }
}
