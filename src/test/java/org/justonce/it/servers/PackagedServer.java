package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.justonce.fixture.JsonText;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.Maven;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerStarts;

/** Runs {@code java -jar justonce-server.jar} in a folder, with no inherited environment. */
public final class PackagedServer implements AutoCloseable {

  private final int port = Ports.free();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Path output;
  private final Process launcher;

  /** Starts the process with a free HTTP port, and does not wait. */
  PackagedServer(Path folder, Map<String, String> variables, String... arguments)
      throws IOException {
    this(BuildOutput.serverJar(), folder, variables, arguments);
  }

  /** The same with the jar of any build. */
  public PackagedServer(Path jar, Path folder, Map<String, String> variables, String... arguments)
      throws IOException {
    output = Files.createTempFile(folder, "output", ".txt");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder builder =
        new ProcessBuilder(java, "-jar", jar.toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    // An option for class sharing keeps the launcher from writing an archive beside the test.
    builder.environment().put("JVM_ARGS", Maven.FAST_JVM_OPTIONS + " -Xshare:auto");
    builder.environment().put("JUSTONCE_HTTP_PORT", String.valueOf(port));
    builder.environment().putAll(variables);
    if (arguments.length == 0) {
      ServerStarts.recordStart();
    } else {
      builder.redirectErrorStream(false).redirectError(stderrFile().toFile());
    }
    launcher = builder.start();
  }

  /** The variables for a server on this database, with the first operator's key. */
  public static Map<String, String> environmentFor(PostgresDatabase database) {
    return new HashMap<>(
        Map.of(
            "JUSTONCE_BOOTSTRAP_OPS_KEY",
            ServerJarIT.OPERATOR_KEY,
            "JUSTONCE_DB_PORT",
            String.valueOf(database.port()),
            "JUSTONCE_DB_NAME",
            database.name(),
            "JUSTONCE_DB_USER",
            PostgresDatabase.USER,
            "JUSTONCE_DB_PASSWORD",
            PostgresDatabase.PASSWORD));
  }

  /** The stderr of a run with arguments. Otherwise stderr is in {@link #outputLines}. */
  Path stderrFile() {
    return output.resolveSibling(output.getFileName() + ".errors");
  }

  /** Sends SIGTERM, and does not wait. */
  void terminate() {
    launcher.destroy();
  }

  public void awaitReady() throws IOException {
    await("server startup").atMost(AppServer.START).until(() -> isReady() || !launcher.isAlive());
    assertThat(isReady()).as("%s", outputLines()).isTrue();
  }

  private boolean isReady() throws IOException {
    return outputLines().stream().anyMatch(line -> line.startsWith("Justonce is ready"));
  }

  /** Waits until a ready server's launcher has no JVM left that writes the class archive. */
  public void awaitClassArchive() {
    await("the server is the launcher's only child")
        .during(Duration.ofSeconds(2))
        .atMost(AppServer.START)
        .until(() -> launcher.children().count() == 1);
  }

  /** The CPU time that the launcher and the server have used. */
  public Duration cpuTime() {
    return Stream.concat(Stream.of(launcher.toHandle()), launcher.children())
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  int awaitExit() {
    await("the process has exited").atMost(AppServer.START).until(() -> !launcher.isAlive());
    return launcher.exitValue();
  }

  List<String> outputLines() throws IOException {
    return Files.readAllLines(output, StandardCharsets.ISO_8859_1);
  }

  /** Kills only the launcher with SIGKILL, and returns its descendant processes. */
  List<ProcessHandle> killLauncher() {
    List<ProcessHandle> descendants = launcher.descendants().toList();
    launcher.destroyForcibly();
    return descendants;
  }

  /** Sends a request whose idempotency key is derived from its path and body. */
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

  /** Sends a GET with the headers of a proxy that terminates TLS. */
  HttpResponse<String> getAsTlsProxy(String path) throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(Duration.ofMinutes(1))
            .header("X-Forwarded-Proto", "https")
            .header("X-Forwarded-For", "203.0.113.7")
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Like {@link #call}, but asserts success and parses the response body. */
  JsonObject callForJson(String apiKey, String method, String path, String json)
      throws IOException, InterruptedException {
    HttpResponse<String> response = call(apiKey, method, path, json);
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
    return JsonText.object(response.body());
  }

  /** Stops the process with SIGTERM, as a service manager does, and waits for it to exit. */
  @Override
  public void close() {
    launcher.destroy();
    awaitExit();
  }
}
