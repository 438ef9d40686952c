package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;

/** The quorum of a replicated pair of brokers: one server of Debian's {@code libzookeeper-java}. */
public final class ZooKeeper implements AutoCloseable {

  private static final Path JAR =
      Path.of(System.getProperty("justonce.test.zookeeper", "/usr/share/java/zookeeper.jar"));

  private final int port = Ports.free();
  private final Process process;

  /** Starts the server, and waits until it listens. */
  public ZooKeeper() throws IOException {
    if (!Files.exists(JAR)) {
      throw new IllegalStateException(
          "Install libzookeeper-java, or name its jar with -Djustonce.test.zookeeper=");
    }
    Path folder = BrokerProcess.newFolder();
    Path configuration =
        Files.writeString(
            folder.resolve("zoo.cfg"),
            """
            dataDir=%s
            clientPortAddress=127.0.0.1
            clientPort=%d
            admin.enableServer=false
            """
                .formatted(folder, port));
    process =
        new ProcessBuilder(
                BrokerProcess.javaExecutable(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                JAR.toString(),
                "org.apache.zookeeper.server.ZooKeeperServerMain",
                configuration.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("console.log").toFile())
            .start();
    await("ZooKeeper")
        .ignoreExceptions()
        .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
  }

  /** The host and port, as the brokers' {@code connect-string} names them. */
  public String address() {
    return "127.0.0.1:" + port;
  }

  @Override
  public void close() {
    ProcessEnd.kill(process);
  }
}
