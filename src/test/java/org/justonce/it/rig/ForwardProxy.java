package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.justonce.fixture.Ports;
import org.justonce.outbound.OutboundProxy;

/** A real Tinyproxy on loopback, which demands a login and opens tunnels to one port. */
public final class ForwardProxy implements AutoCloseable {

  private final int port = Ports.free();
  private final Path log;
  private final Process process;

  public ForwardProxy(Path folder, int tunnelPort) throws IOException {
    log = folder.resolve("tinyproxy.log");
    Path config =
        Files.writeString(
            folder.resolve("tinyproxy.conf"),
            "Listen 127.0.0.1\nPort %d\nTimeout 60\nBasicAuth ann secret\nConnectPort %d\nLogLevel Info\n"
                .formatted(port, tunnelPort));
    process =
        new ProcessBuilder("tinyproxy", "-d", "-c", config.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    await("the proxy").until(() -> log().contains("Accepting connections"));
  }

  /** Returns the settings for using this proxy. The correct password is "secret". */
  public OutboundProxy clientSettings(String password, String bypassedHosts) {
    return new OutboundProxy(
        Optional.of("http://ann:" + password + "@127.0.0.1:" + port), bypassedHosts);
  }

  public String log() throws IOException {
    return Files.readString(log);
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
