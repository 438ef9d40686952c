package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.justonce.fixture.Folders;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.fixture.UncheckedIo;

/**
 * A folder that stands for the Linux machine of the install guide, on which a test pastes the
 * manual's commands. The scripts in {@code src/test/resources/machine} stand in for systemd, sudo
 * and Docker Compose. Under root, services run as {@code nobody}, so that file permissions count.
 */
public final class Machine implements AutoCloseable {

  public static final Path PROJECT = Path.of("").toAbsolutePath();

  private static final String GUIDE = "run/install.md";
  private static final String TRIAL_START = "$BROKER/bin/artemis-service start";

  /** How pasted commands have ended. */
  public record Result(int status, String output) {}

  private final Path root = Files.createTempDirectory("justonce-machine").toRealPath();
  private final int brokerPort = Ports.free();
  private final int httpPort = Ports.free();
  private final Map<String, String> replacements = new LinkedHashMap<>();
  private final Map<String, String> variables = new HashMap<>();

  public Machine() throws IOException {
    for (String folder : List.of("opt/justonce", "etc/systemd/system", "usr/local/sbin")) {
      Files.createDirectories(root.resolve(folder));
      replace("/" + folder, root.resolve(folder).toString());
    }
    replace("127.0.0.1:61616", "127.0.0.1:" + brokerPort);
    replace("127.0.0.1/61616", "127.0.0.1/" + brokerPort);
    Files.createDirectory(root.resolve("run"));
    Files.createDirectory(root.resolve("backup"));
    Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx--x--x"));
    String user = System.getProperty("user.name");
    set("SERVICE_USER", user.equals("root") ? "nobody" : user);
    set("MACHINE", root.toString());
    set("JAVA_HOME", System.getProperty("java.home"));
    set("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
    set("JUSTONCE_DB_PASSWORD", PostgresDatabase.PASSWORD);
    set("JUSTONCE_BROKER_PASSWORD", ServerSetup.BROKER_PASSWORD);
    set("ADMIN_PASSWORD", ServerSetup.BROKER_PASSWORD);
    set("BROKER", root.resolve("opt/justonce/broker").toString());
    runIn(PROJECT, "install -D -m 755 -t \"$MACHINE/bin\" src/test/resources/machine/*");
  }

  public Path path(String belowRoot) {
    return root.resolve(belowRoot);
  }

  public int brokerPort() {
    return brokerPort;
  }

  public int httpPort() {
    return httpPort;
  }

  /** Replaces a text in all later commands, as a reader does with the manual's example values. */
  public void replace(String text, String replacement) {
    replacements.put(text, replacement);
  }

  /** Exports a variable to all later commands. */
  public void set(String name, String value) {
    variables.put(name, value);
  }

  /** Lets PostgreSQL's clients in this folder reach the tests' server by default. */
  public void usePostgres(String binFolder, int port) {
    set("PATH", root.resolve("bin") + ":" + binFolder + ":" + System.getenv("PATH"));
    set("PGHOST", "127.0.0.1");
    set("PGPORT", String.valueOf(port));
  }

  /** Runs commands as an interactive shell does, which goes on after an error. */
  public Result paste(Path folder, String commands) throws IOException {
    String script = commands;
    for (Map.Entry<String, String> replacement : replacements.entrySet()) {
      script = script.replace(replacement.getKey(), replacement.getValue());
    }
    Path output = root.resolve("run/output.txt");
    ProcessBuilder command =
        new ProcessBuilder("timeout", "600", "bash", "-c", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    command.environment().clear();
    command.environment().putAll(variables);
    Process shell = command.start();
    shell.getOutputStream().close();
    ProcessEnd.await(shell);
    return new Result(shell.exitValue(), Files.readString(output));
  }

  /** Pastes commands in the backup's folder. */
  public Result paste(String commands) throws IOException {
    return paste(path("backup"), commands);
  }

  /** Asserts that each command succeeds in the backup's folder, and returns the output. */
  public String run(String commands) throws IOException {
    return runIn(path("backup"), commands);
  }

  public String runIn(Path folder, String commands) throws IOException {
    Result result = paste(folder, "set -e\n" + commands);
    assertThat(result.status()).as("%s%n%s", commands, result.output()).isZero();
    return result.output();
  }

  /** Creates the guide's broker on this machine's port, without the console, and leaves it off. */
  public void createBroker() throws IOException {
    set("DISTRIBUTION", BuildOutput.artemisHome().toString());
    run("umask 077; cp -r \"$DISTRIBUTION\" /opt/justonce/artemis");
    runIn(
        PROJECT,
        "umask 077\n"
            + Manual.block(GUIDE, "artemis create")
                .replace("--silent", "--silent --no-web")
                .replace(TRIAL_START, ""));
    run(
        "printf '\\nJAVA_ARGS=\"-Xmx256m %s -Djustonce.broker.port=%d\"\\n' >> $BROKER/etc/artemis.profile"
            .formatted(Maven.FAST_JVM_OPTIONS, brokerPort));
  }

  /** Starts the broker as the guide does before there is a unit. */
  public void startBrokerByItsScript() throws IOException {
    assertThat(Manual.block(GUIDE, "artemis create")).contains(TRIAL_START);
    run(TRIAL_START);
    awaitBroker();
  }

  /** Adds this machine's HTTP port and further lines to the server's settings. */
  public void addSettings(String... lines) throws IOException {
    run(
        "cat >> /opt/justonce/justonce.env <<END\nJUSTONCE_HTTP_PORT=%d\nJVM_ARGS='%s'\n%s\nEND"
            .formatted(httpPort, Maven.FAST_JVM_OPTIONS, String.join("\n", lines)));
  }

  public void installUnits() throws IOException {
    runIn(PROJECT, Manual.block(GUIDE, "useradd"));
  }

  /** Starts a unit with its line of the guide. */
  public void enable(String unit) throws IOException {
    run(
        Manual.block(GUIDE, "enable --now")
            .lines()
            .filter(line -> line.endsWith(" " + unit))
            .findFirst()
            .orElseThrow());
  }

  /** Waits until the broker is active, and returns its URL. */
  public String awaitBroker() {
    String url = "tcp://127.0.0.1:" + brokerPort;
    BrokerPair.awaitActive(url);
    return url;
  }

  /** Returns when the broker has confirmed the messages. */
  public void sendMessages(String queueName, int count) {
    try (PaymentQueue queue = PaymentQueue.at(awaitBroker(), queueName)) {
      for (int i = 0; i < count; i++) {
        queue.send(String.valueOf(i), "{}");
      }
    }
  }

  public long messageCount(String queueName) {
    try (BrokerWatch broker = BrokerWatch.at(awaitBroker())) {
      return broker.messages(queueName);
    }
  }

  /** Waits for a server that has just been started by this unit. */
  public void awaitServer(String unit) {
    ServerStarts.recordStart();
    await("the server")
        .atMost(AppServer.START)
        .failFast(
            () ->
                assertThat(path("run/" + unit + ".pid"))
                    .as(Files.readString(path("run/" + unit + ".log")))
                    .exists())
        .until(() -> paste("curl -fs 127.0.0.1:%d/health/ready".formatted(httpPort)).status() == 0);
  }

  /** Kills a unit's process with SIGKILL, and waits until it has ended. */
  public void crash(String unit) {
    Path pidFile = path("run/" + unit + ".pid");
    kill(pidFile);
    await("the end of " + unit).until(() -> !Files.exists(pidFile));
  }

  /** A stale file may name an unrelated process, so it checks that the process runs here. */
  private void kill(Path pidFile) {
    ProcessHandle.of(Long.parseLong(UncheckedIo.get(() -> Files.readString(pidFile)).strip()))
        .filter(this::runsHere)
        .ifPresent(
            process -> {
              List<ProcessHandle> family =
                  Stream.concat(process.descendants(), Stream.of(process)).toList();
              family.forEach(ProcessHandle::destroyForcibly);
              await("the end of the processes")
                  .until(() -> family.stream().noneMatch(this::runsHere));
            });
  }

  private boolean runsHere(ProcessHandle process) {
    return process.info().commandLine().orElse("").contains(root.toString());
  }

  @Override
  public void close() throws IOException {
    Path scriptsPidFile = path("opt/justonce/broker/data/artemis.pid");
    if (Files.exists(scriptsPidFile)) {
      kill(scriptsPidFile);
    }
    try (Stream<Path> files = Files.list(path("run"))) {
      files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".pid"))
          .forEach(name -> crash(name.replace(".pid", "")));
    }
    Folders.delete(root);
  }
}
