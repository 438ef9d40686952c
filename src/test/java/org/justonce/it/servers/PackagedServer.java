package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.Maven;
import org.justonce.it.rig.Ports;
import org.justonce.it.rig.ServerStarts;

/**
 * {@code java -jar justonce-server.jar} in a folder, with no other variables than the given ones.
 */
final class PackagedServer implements AutoCloseable {

  private final int port = Ports.free();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Path output;
  private final Process launcher;

  /** Starts it on a free port, and does not wait. */
  PackagedServer(Path folder, Map<String, String> variables, String... arguments)
      throws IOException {
    output = Files.createTempFile(folder, "output", ".txt");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder builder =
        new ProcessBuilder(java, "-jar", BuildOutput.serverJar().toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    builder.environment().put("JVM_ARGS", Maven.QUICK_JVM);
    builder.environment().put("JUSTONCE_HTTP_PORT", String.valueOf(port));
    builder.environment().putAll(variables);
    if (arguments.length == 0) {
      ServerStarts.count();
    } else {
      builder.redirectErrorStream(false).redirectError(errors().toFile());
    }
    launcher = builder.start();
  }

  /** Of a command; a server has them among its lines. */
  Path errors() {
    return output.resolveSibling(output.getFileName() + ".errors");
  }

  /** Sends SIGTERM, and does not wait. */
  void terminate() {
    launcher.destroy();
  }

  void awaitReady() throws IOException {
    await("the start").atMost(AppServer.START).until(() -> isReady() || !launcher.isAlive());
    assertThat(isReady()).as("%s", lines()).isTrue();
  }

  private boolean isReady() throws IOException {
    return lines().stream().anyMatch(line -> line.startsWith("Justonce is ready"));
  }

  /** The status with which it ends by itself. */
  int awaitEnd() {
    await("the end").atMost(AppServer.START).until(() -> !launcher.isAlive());
    return launcher.exitValue();
  }

  /** All that it has said. */
  List<String> lines() throws IOException {
    return Files.readAllLines(output, StandardCharsets.ISO_8859_1);
  }

  /** Ends the launcher alone with SIGKILL, and gives what it had started. */
  List<ProcessHandle> killLauncher() {
    List<ProcessHandle> started = launcher.descendants().toList();
    launcher.destroyForcibly();
    return started;
  }

  /** Calls it; the same call has the same idempotency key. */
  HttpResponse<String> call(String apiKey, String method, String path, String json)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port).resolve(path))
            .timeout(Duration.ofMinutes(1))
            .header("Authorization", "Bearer " + apiKey)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", "key" + (path + json).hashCode())
            .method(method, HttpRequest.BodyPublishers.ofString(json))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Asks as a proxy does at which TLS has ended. */
  HttpResponse<String> getAsTlsProxy(String path) throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(Duration.ofMinutes(1))
            .header("X-Forwarded-Proto", "https")
            .header("X-Forwarded-For", "203.0.113.7")
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** As {@link #call}, where it has to succeed. */
  JsonObject json(String apiKey, String method, String path, String json)
      throws IOException, InterruptedException {
    HttpResponse<String> answer = call(apiKey, method, path, json);
    assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201);
    try (var reader = Json.createReader(new StringReader(answer.body()))) {
      return reader.readObject();
    }
  }

  /** With SIGTERM, as a service manager does. */
  @Override
  public void close() {
    launcher.destroy();
    awaitEnd();
  }
}
