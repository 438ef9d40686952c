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
 * Open Liberty in a JVM of its own, since it needs options that {@code java -jar} does not give. It
 * ends with this process.
 */
final class ServerProcess {

  /** Longer than Open Liberty lets requests end, and the application its own work. */
  private static final int STOP_SECONDS = 60;

  private final Process process;
  private final BufferedReader lines;
  private final PrintStream out;
  private final Path logs;
  private volatile boolean isToldToStop;

  private ServerProcess(Process process, PrintStream out, Path logs) {
    this.process = process;
    this.lines = process.inputReader(StandardCharsets.UTF_8);
    this.out = out;
    this.logs = logs;
  }

  /**
   * Starts it, and does not wait. Secrets go by its environment, which other accounts cannot read.
   */
  static ServerProcess start(Path jar, DataFolder folder, Settings settings, PrintStream out)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command(jar, folder, settings))
            .directory(folder.server().toFile())
            .redirectErrorStream(true);
    Map<String, String> environment = builder.environment();
    environment
        .keySet()
        .removeIf(
            name ->
                Settings.isSetting(name)
                    || name.matches("WLP_(USER_DIR|OUTPUT_DIR|LOGGING_CONSOLE_LOGLEVEL)"));
    environment.putAll(settings.forServer());
    OptionalParts.choose(folder.server(), settings, environment);
    // the C library would keep much freed memory for each of hundreds of threads
    environment.putIfAbsent("MALLOC_ARENA_MAX", "2");
    environment.put("LOG_DIR", folder.logs().toString());
    environment.put("keystore_password", folder.keystorePassword());
    ServerProcess server = new ServerProcess(builder.start(), out, folder.logs());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> server.stop(settings.drain())));
    return server;
  }

  /** As Open Liberty's own script makes it, which needs a shell. */
  private static List<String> command(Path jar, DataFolder folder, Settings settings)
      throws IOException {
    Path tools = folder.liberty().resolve("bin/tools");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-javaagent:" + tools.resolve("ws-javaagent.jar"));
    command.add("-javaagent:" + jar);
    command.add("-Djava.awt.headless=true");
    command.add("-Djdk.attach.allowAttachSelf=true");
    command.addAll(options(folder.liberty().resolve("lib/platform/java/java9.options")));
    command.addAll(options(folder.server().resolve("jvm.options")));
    if (System.getProperty("os.name").equals("Linux")) {
      // it knows all of these, so an unknown one is a mistake in JVM_ARGS
      command.add("-XX:-IgnoreUnrecognizedVMOptions");
    }
    Pattern.compile("\\S+")
        .matcher(System.getenv().getOrDefault("JVM_ARGS", ""))
        .results()
        .forEach(option -> command.add(option.group()));
    command.add("-Djustonce.http.kind=" + settings.httpKind());
    command.add("-Djustonce.db.kind=" + settings.databaseKind());
    command.add("-Djustonce.broker.kind=" + settings.brokerKind());
    command.addAll(List.of("-jar", tools.resolve("ws-server.jar").toString(), DataFolder.SERVER));
    return command;
  }

  private static List<String> options(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }

  /**
   * Shows what the server says until the application serves.
   *
   * @return false when it was told to stop before that
   * @throws StartFailure when it does not start; it has ended then
   */
  boolean awaitStart() throws IOException, StartFailure {
    StartLog log = new StartLog();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      boolean hadFailed = log.hasFailed();
      if (log.take(line)) {
        show(line);
      }
      if (log.hasStarted()) {
        return !isToldToStop;
      }
      if (log.hasFailed() && !hadFailed) {
        new Thread(this::end).start();
      }
    }
    if (isToldToStop) {
      return false;
    }
    throw new StartFailure(log.reason() + " (more in " + logs.resolve("messages.log") + ")");
  }

  /** Shows what the server says until it has ended, and gives its status. */
  int awaitEnd() throws InterruptedException {
    lines.lines().forEach(this::show);
    return process.waitFor();
  }

  /** In UTF-8 whatever the locale, which a service often lacks. */
  private void show(String line) {
    out.writeBytes((line + System.lineSeparator()).getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private void stop(Duration drain) {
    isToldToStop = true;
    try {
      process.getOutputStream().write(1);
      process.getOutputStream().flush();
      process.waitFor(drain.toMillis(), TimeUnit.MILLISECONDS);
    } catch (IOException e) {
      // it has ended already
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    end();
  }

  /** By its handle, which leaves its streams open for its last words. */
  private void end() {
    process.toHandle().destroy();
    try {
      if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        process.toHandle().destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
