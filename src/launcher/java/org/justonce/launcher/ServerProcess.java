package org.justonce.launcher;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Runs Open Liberty in a child JVM, since it needs JVM options that {@code java -jar} does not set.
 * The child ends when the launcher does.
 */
final class ServerProcess {

  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

  /** Other JVMs, such as OpenJ9, have other options for their compiler and for class sharing. */
  static final boolean IS_HOTSPOT = System.getProperty("java.vm.name").endsWith("Server VM");

  /** Exceeds the time that Open Liberty and the application take to finish their running work. */
  private static final int STOP_TIMEOUT_SECONDS = 60;

  private final Process process;
  private final BufferedReader serverOutput;
  private final PrintStream out;
  private final Path logs;
  private volatile boolean stopRequested;

  private ServerProcess(Process process, PrintStream out, Path logs) {
    this.process = process;
    this.serverOutput = process.inputReader(StandardCharsets.UTF_8);
    this.out = out;
    this.logs = logs;
  }

  /** Starts the server without waiting. Secrets go in its environment, hidden from other users. */
  static ServerProcess start(
      Path jar, DataFolder folder, Settings settings, List<String> jvmOptions, PrintStream out)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command(jar, folder, settings, jvmOptions))
            .directory(folder.serverDir().toFile())
            .redirectErrorStream(true);
    Map<String, String> environment = builder.environment();
    environment
        .keySet()
        .removeIf(
            name ->
                Settings.isSetting(name)
                    || name.matches("WLP_(USER_DIR|OUTPUT_DIR|LOGGING_CONSOLE_LOGLEVEL)"));
    environment.putAll(settings.serverEnvironment());
    OptionalFeatures.configure(folder.serverDir(), settings, environment);
    // Otherwise glibc would retain much freed memory for the hundreds of threads.
    environment.putIfAbsent("MALLOC_ARENA_MAX", "2");
    environment.put("LOG_DIR", folder.logDir().toString());
    environment.put("keystore_password", folder.keystorePassword());
    ServerProcess server = new ServerProcess(builder.start(), out, folder.logDir());
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> server.drainAndStop(settings.drainTime())));
    return server;
  }

  /** Builds the same command as Open Liberty's start script, which would need a shell. */
  private static List<String> command(
      Path jar, DataFolder folder, Settings settings, List<String> jvmOptions) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(JAVA);
    command.add("-javaagent:" + folder.serverJar().resolveSibling("ws-javaagent.jar"));
    command.add("-javaagent:" + jar);
    command.add("-Djava.awt.headless=true");
    command.add("-Djdk.attach.allowAttachSelf=true");
    command.addAll(readJvmOptions(folder.libertyDir().resolve("lib/platform/java/java9.options")));
    command.addAll(readJvmOptions(folder.serverDir().resolve("jvm.options")));
    if (IS_HOTSPOT) {
      command.add("-XX:+UnlockDiagnosticVMOptions");
      command.add("-XX:CompilerDirectivesFile=compiler-directives.json");
    }
    command.addAll(jvmOptions);
    if (System.getProperty("os.name").equals("Linux")) {
      // On Linux the JVM knows all options above, so an unknown one is a mistake in JVM_ARGS.
      command.add("-XX:-IgnoreUnrecognizedVMOptions");
    }
    Pattern.compile("\\S+")
        .matcher(System.getenv().getOrDefault("JVM_ARGS", ""))
        .results()
        .forEach(option -> command.add(option.group()));
    command.add("-Djustonce.http.kind=" + settings.httpKind());
    command.add("-Djustonce.db.kind=" + settings.databaseKind());
    command.add("-Djustonce.broker.kind=" + settings.brokerKind());
    command.addAll(List.of("-jar", folder.serverJar().toString(), DataFolder.SERVER_NAME));
    return command;
  }

  private static List<String> readJvmOptions(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }

  /**
   * Prints the server's output until the application has started.
   *
   * @return false if a stop was requested before that
   * @throws StartFailure if the start fails; the process has exited by then
   */
  boolean awaitStart() throws IOException, StartFailure {
    StartLog log = new StartLog();
    for (String line = serverOutput.readLine(); line != null; line = serverOutput.readLine()) {
      boolean hadFailed = log.hasFailed();
      if (log.parseLine(line)) {
        print(line);
      }
      if (log.hasStarted()) {
        return !stopRequested;
      }
      if (log.hasFailed() && !hadFailed) {
        new Thread(this::terminate).start();
      }
    }
    if (stopRequested) {
      return false;
    }
    throw new StartFailure(log.failureReason() + " (more in " + logs.resolve("messages.log") + ")");
  }

  /** Prints the server's output until it exits, and returns its exit status. */
  int awaitExit() throws InterruptedException {
    serverOutput.lines().forEach(this::print);
    return process.waitFor();
  }

  /** Prints in UTF-8, because a system service often has no locale. */
  private void print(String line) {
    out.writeBytes((line + System.lineSeparator()).getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private void drainAndStop(Duration drainTime) {
    stopRequested = true;
    try {
      process.getOutputStream().write(1); // Any byte tells the server to start draining.
      process.getOutputStream().flush();
      process.waitFor(drainTime.toMillis(), TimeUnit.MILLISECONDS);
    } catch (IOException e) {
      // The server has already exited.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    terminate();
  }

  /** Stops the process by its handle, as {@link Process#destroy} would cut off its output. */
  private void terminate() {
    process.toHandle().destroy();
    try {
      if (!process.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.toHandle().destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
