package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.justonce.fixture.Ports;
import org.justonce.fixture.UncheckedIo;

/**
 * A server in a process of its own, which can be stopped, killed and started again; its data stay.
 */
public final class AppServer implements AutoCloseable {

  /** The longest start: beside a chaos test, a server may get only a fifth of a core. */
  public static final Duration START = Duration.ofMinutes(10);

  private static final Duration STOP = START;
  private static final Duration POLL = Duration.ofMillis(100);

  /** Runs the server, and kills it when this process's end of the standard input is gone. */
  private static final String ENDING_WITH_THE_TESTS =
      """
      exec 3<&0
      "$0" "$@" 3<&- &
      server=$!
      { cat <&3 >/dev/null; kill -9 $server; } 2>/dev/null &
      watch=$!
      wait $server
      kill $watch""";

  private final ServerSetup setup;
  private final ServerHome folder;
  private final HttpClient http;
  private Process process;
  private long failuresBefore;

  private AppServer(ServerSetup setup, ServerHome folder) {
    this.setup = setup;
    this.folder = folder;
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5));
    setup
        .keystore()
        .map(TestCertificate::trusting)
        .ifPresent(tls -> client.sslContext(tls).version(HttpClient.Version.HTTP_2));
    this.http = client.build();
  }

  /** Starts an Open Liberty and waits until its application serves. */
  public static AppServer start(ServerSetup setup) {
    AppServer server = launch(setup, ServerKind.LIBERTY);
    server.awaitReady();
    return server;
  }

  /** Starts a server and does not wait. */
  static AppServer launch(ServerSetup setup, ServerKind kind) {
    return launch(setup, kind.createHome(setup));
  }

  /** Starts a server in folders that are laid down already, and does not wait. */
  public static AppServer launch(ServerSetup setup, ServerHome home) {
    AppServer server = new AppServer(setup, home);
    server.launch();
    return server;
  }

  /** Starts the process; the server must not be running. */
  public void launch() {
    ServerStarts.recordStart();
    if (process != null) {
      // a killed JVM may count as ended before its last thread has let go of the port
      await("the port of " + setup.name())
          .pollDelay(Duration.ZERO)
          .until(() -> Ports.isFree(setup.httpPort()));
    }
    List<String> command =
        new ArrayList<>(setup.disk().map(SmallDisk::commandPrefix).orElse(List.of()));
    command.addAll(List.of("/bin/sh", "-c", ENDING_WITH_THE_TESTS));
    command.addAll(folder.command());
    ProcessBuilder builder = new ProcessBuilder(command);
    var environment = builder.environment();
    environment.keySet().removeIf(name -> name.startsWith("JUSTONCE_") || name.startsWith("WLP_"));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.putAll(folder.environment());
    environment.putAll(setup.environment());
    builder.redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(folder.consoleLog().toFile()));
    try {
      if (!(folder instanceof ServerFolder)) {
        // the others would go on with the log of the start before
        Files.deleteIfExists(folder.serverLog());
      }
      failuresBefore = failures();
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the application answers and the server calls itself ready. */
  public void awaitReady() {
    await("server " + setup.name())
        .atMost(START)
        .pollInterval(POLL)
        .failFast(this::requireAlive)
        .until(() -> status("/health/ready") == 200 && isServing());
  }

  /** Whether the application itself answers, for one: to a caller that does not log in. */
  public boolean isServing() {
    return status(setup.application().guardedPath()) == 401;
  }

  /** Throws if the process has ended, or an application has not started. */
  public void requireAlive() {
    if (!process.isAlive()) {
      throw new IllegalStateException("the server has ended: " + log());
    }
    if (failures() > failuresBefore) {
      throw new IllegalStateException("the application does not start: " + console());
    }
  }

  /** How often an application has not started, since the first start of the server. */
  private long failures() {
    return Files.exists(folder.consoleLog())
        ? console().lines().filter(line -> line.contains(folder.startFailureText())).count()
        : 0;
  }

  /** The status of a GET; 0 when nobody answers. */
  public int status(String path) {
    try {
      HttpRequest request =
          HttpRequest.newBuilder(uri(path)).timeout(Duration.ofSeconds(10)).build();
      return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    } catch (IOException e) {
      return 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** What it says about whether it is ready. */
  public String readiness() {
    try {
      HttpRequest request =
          HttpRequest.newBuilder(uri("/health/ready")).timeout(Duration.ofSeconds(10)).build();
      return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  public URI uri(String path) {
    String scheme = setup.keystore().isPresent() ? "https" : "http";
    return URI.create(scheme + "://127.0.0.1:" + setup.httpPort() + path);
  }

  public ServerSetup setup() {
    return setup;
  }

  public HttpClient http() {
    return http;
  }

  /** What the server has logged since its last start. */
  public String log() {
    return UncheckedIo.get(
        () -> Files.exists(folder.serverLog()) ? Files.readString(folder.serverLog()) : "");
  }

  /** The file that the server has logged to since its last start, also on a disk of its own. */
  public Path logFile() {
    return setup
        .disk()
        .map(disk -> disk.fromOutside("logs/messages.log"))
        .orElse(folder.serverLog());
  }

  /** The warnings and errors of all its starts, as its standard output has them. */
  public String console() {
    return UncheckedIo.get(() -> Files.readString(folder.consoleLog()));
  }

  /**
   * The warnings and errors that the server has logged since its last start, and all failures that
   * it has noted in files of their own.
   */
  public List<String> complaints() {
    return UncheckedIo.get(folder::warningsAndErrors);
  }

  /** How many threads of the server are inside the class at this moment. */
  public long threadsIn(String className) {
    try {
      Process dump =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                  String.valueOf(pid()),
                  "Thread.print")
              .redirectErrorStream(true)
              .start();
      String threads = new String(dump.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return Arrays.stream(threads.split("\n\n"))
          .filter(thread -> thread.contains("at " + className + "."))
          .count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The process in which the server runs. */
  public long pid() {
    return servers().get(0).pid();
  }

  /** Ends the process with SIGTERM, as an operator does. */
  public void stop() {
    List<ProcessHandle> servers = servers();
    servers.forEach(ProcessHandle::destroy);
    awaitEnd(servers);
    kill();
  }

  /** Stops the process with SIGSTOP: it does nothing more, and its connections stay open. */
  public void pause() {
    servers().forEach(Signal.STOP::send);
  }

  /** Lets a paused process go on with SIGCONT. */
  public void resume() {
    servers().forEach(Signal.CONT::send);
  }

  /** Stops, and leaves to servers that are laid down later what it has worked out at its start. */
  void stopAndLeaveFirstStart() {
    stop();
    ofLiberty().leaveFirstStart();
  }

  /** Ends the process with SIGKILL: nothing in it runs any more. */
  public void kill() {
    List<ProcessHandle> family = family();
    family.forEach(ProcessHandle::destroyForcibly);
    awaitEnd(family);
  }

  /** Whether the process is gone, by whatever. */
  public boolean hasEnded() {
    return !process.isAlive();
  }

  /** Starts an ended server again and waits until it serves. */
  public void restart() {
    launch();
    awaitReady();
  }

  /** Gives the running server one more application, under the name of its archive. */
  public void deploy(Path war) {
    folder.hotDeploy(war);
  }

  /**
   * Configures the running server by these elements too, and no longer by those given before.
   * Returns when it has taken them up; an application among them is only about to start then.
   */
  public void configure(String elements) {
    long before = configurations();
    ofLiberty().configure(elements);
    await("the configuration").until(() -> configurations() > before);
  }

  /** How often it has read its configuration again, with changes or without. */
  private long configurations() {
    return log()
        .lines()
        .filter(line -> line.contains("CWWKG0017I") || line.contains("CWWKG0018I"))
        .count();
  }

  /** Stops, and starts with another build of the application. */
  public void upgrade(Path war) {
    stop();
    ofLiberty().replaceApplication(setup.application(), war);
    restart();
  }

  @Override
  public void close() {
    kill();
  }

  private ServerFolder ofLiberty() {
    return (ServerFolder) folder;
  }

  /** Without the shell around it. */
  private List<ProcessHandle> servers() {
    return family().stream()
        .filter(member -> member.info().command().orElse("").endsWith("/java"))
        .toList();
  }

  /** Of an ended process nothing is left, and its id may be another one's by now. */
  private List<ProcessHandle> family() {
    if (!process.isAlive()) {
      return List.of();
    }
    return Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
  }

  private static void awaitEnd(List<ProcessHandle> family) {
    for (ProcessHandle handle : family) {
      try {
        handle.onExit().get(STOP.toSeconds(), TimeUnit.SECONDS);
      } catch (TimeoutException | ExecutionException e) {
        handle.destroyForcibly();
        throw new IllegalStateException("the server does not end", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
  }
}
