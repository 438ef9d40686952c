package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Maven;

/** A run of {@code ./mvnw liberty:run} or {@code liberty:dev} on free ports. */
final class DevelopmentRun implements AutoCloseable {

  static final String READY = "Next, start the example shop";

  final int port = Ports.free();
  final int providerPort = Ports.free();
  final String brokerUrl = "tcp://127.0.0.1:" + Ports.free();

  private final Path log;
  private final Process process;

  DevelopmentRun(Path project, String... arguments) throws IOException {
    log = Files.createTempFile(project, "maven", ".log");
    ProcessBuilder command = Maven.command(project, log, arguments);
    command.command().add("-Dliberty.bootstrap.justonce.broker.acceptor=" + brokerUrl);
    command
        .command()
        .add(
            "-Dliberty.bootstrap.justonce.payment.providers.demo.url=http://127.0.0.1:"
                + providerPort);
    command.environment().put("JUSTONCE_HTTP_PORT", String.valueOf(port));
    command.environment().keySet().removeAll(List.of("JVM_ARGS", "MVNW_VERBOSE"));
    process = command.start();
  }

  URI uri(String path) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  /** Waits until the output has the text, and returns the whole output. */
  String awaitOutput(String text) throws IOException {
    await(text)
        .atMost(AppServer.START)
        .until(() -> !process.isAlive() || Files.readString(log).contains(text));
    assertThat(log).content().contains(text);
    return Files.readString(log);
  }

  /** Waits until the command has failed, and returns its output. */
  String awaitFailure() throws IOException {
    await("the failure")
        .atMost(AppServer.START)
        .until(() -> !process.isAlive() || Files.readString(log).contains("Building"));
    assertThat(log).content().doesNotContain("Building");
    assertThat(process.exitValue()).isEqualTo(1);
    return Files.readString(log);
  }

  /** The server's JVM. */
  ProcessHandle server() {
    return process
        .descendants()
        .filter(child -> child.info().commandLine().orElse("").contains("ws-javaagent.jar"))
        .findFirst()
        .orElseThrow();
  }

  /** Sends SIGTERM to the command alone, and waits until it has ended. */
  void terminate() {
    process.destroy();
    ProcessEnd.await(process);
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    ProcessEnd.kill(process);
  }
}
