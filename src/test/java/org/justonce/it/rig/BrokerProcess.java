package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.broker.EmbeddedBrokerMain;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.fixture.UncheckedIo;

/** A JMS broker in its own process, by default Artemis with the manual's {@code broker.xml}. */
public final class BrokerProcess implements AutoCloseable {

  static final Path CONFIGURATION = Path.of("src/docs/examples/broker.xml").toAbsolutePath();
  private static final List<String> FAST_JVM_OPTIONS =
      List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

  /** The code that the broker logs when it shuts itself down after an I/O error. */
  private static final String IO_ERROR_LOG_CODE = "AMQ222010";

  private static final String LOCK_MANAGER_JARS =
      "(artemis-lockmanager-ri|curator|zookeeper|guava|failureaccess)-.*";

  private final int port;
  private final Path folder;
  private final ProcessBuilder command;
  private final String readyMessage;
  private final String urlParameters;
  private final Optional<SmallDisk> disk;
  private Process process;

  private BrokerProcess(
      int port,
      Path folder,
      ProcessBuilder command,
      String readyMessage,
      String urlParameters,
      Optional<SmallDisk> disk) {
    this.port = port;
    this.folder = folder;
    this.command = command;
    this.readyMessage = readyMessage;
    this.urlParameters = urlParameters;
    this.disk = disk;
  }

  /** Starts a broker of the embedded broker's version, and waits until it accepts messages. */
  public static BrokerProcess start() {
    return start(ServerSetup.FEW_ATTEMPTS);
  }

  /** Starts a broker with this limit of delivery attempts. A consumer's crash counts as one. */
  public static BrokerProcess start(int attempts) {
    return start(attempts, Optional.empty());
  }

  /** As {@link #start(int)}, with the store on the given disk, which is closed with the broker. */
  public static BrokerProcess start(int attempts, Optional<SmallDisk> disk) {
    return start(List.of("-D" + BrokerMain.ATTEMPTS + "=" + attempts), "", disk);
  }

  public static BrokerProcess startWithTls(TestCertificate certificate) {
    return start(
        List.of(
            "-D" + BrokerMain.ATTEMPTS + "=" + ServerSetup.FEW_ATTEMPTS,
            "-Djustonce.broker.ssl=true",
            "-Djustonce.broker.keystore=" + certificate.keystore(),
            "-Djustonce.broker.keystore.password=" + TestCertificate.PASSWORD),
        "?" + certificate.ofBrokerClients(),
        Optional.empty());
  }

  private static BrokerProcess start(
      List<String> properties, String urlParameters, Optional<SmallDisk> disk) {
    return start(CONFIGURATION, Ports.free(), properties, urlParameters, disk);
  }

  /** The given system properties override the defaults, such as the folder of the store. */
  static BrokerProcess start(
      Path configuration,
      int port,
      List<String> properties,
      String urlParameters,
      Optional<SmallDisk> disk) {
    Path folder = newFolder();
    ProcessBuilder command = new ProcessBuilder();
    command.command().addAll(disk.map(SmallDisk::commandPrefix).orElse(List.of()));
    command.command().add(javaExecutable());
    command.command().addAll(FAST_JVM_OPTIONS);
    command.command().add("-Dartemis.instance=" + disk.map(SmallDisk::folder).orElse(folder));
    command.command().addAll(properties);
    command
        .command()
        .addAll(
            List.of(
                "-Djustonce.broker.port=" + port,
                "-cp",
                System.getProperty("java.class.path") + lockManagerClassPath(),
                BrokerMain.class.getName(),
                configuration.toUri().toString(),
                folder.toString()));
    return new BrokerProcess(port, folder, command, BrokerMain.READY, urlParameters, disk).launch();
  }

  /** The class path entries that a broker needs to use ZooKeeper. The product lacks these jars. */
  private static String lockManagerClassPath() {
    try (Stream<Path> jars = Files.list(BuildOutput.artemisHome().resolve("lib"))) {
      return jars.filter(jar -> jar.getFileName().toString().matches(LOCK_MANAGER_JARS))
          .map(jar -> File.pathSeparator + jar)
          .collect(Collectors.joining());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts the broker that Open Liberty would embed for this setup. */
  public static BrokerProcess startAsEmbedded(ServerSetup setup) {
    Path folder = newFolder();
    List<String> command = new ArrayList<>(List.of(javaExecutable()));
    command.addAll(FAST_JVM_OPTIONS);
    setup.settings().forEach((name, value) -> command.add("-D" + name + "=" + value));
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            EmbeddedBrokerMain.class.getName(),
            folder.toString()));
    return new BrokerProcess(
            URI.create(setup.brokerUrl()).getPort(),
            folder,
            new ProcessBuilder(command),
            EmbeddedBrokerMain.READY,
            "",
            Optional.empty())
        .launch();
  }

  /** Starts ActiveMQ Classic with the documented {@code activemq.xml}. */
  public static BrokerProcess startClassic() {
    int port = Ports.free();
    Path folder = newFolder();
    ProcessBuilder command = new ProcessBuilder(javaExecutable()).directory(folder.toFile());
    command.command().addAll(FAST_JVM_OPTIONS);
    command
        .command()
        .addAll(
            List.of(
                "-Dactivemq.data=" + folder,
                "-Djustonce.broker.port=" + port,
                "-cp",
                BuildOutput.downloadFolder("activemq")
                    + "/*:"
                    + System.getProperty("java.class.path"),
                ClassicBrokerMain.class.getName(),
                CONFIGURATION.resolveSibling("activemq.xml").toUri().toString()));
    for (String user :
        List.of("JUSTONCE_BROKER", "GATEWAY", "SUBSCRIBER", "PARTNER", "WAREHOUSE")) {
      command.environment().put(user + "_PASSWORD", ServerSetup.BROKER_PASSWORD);
    }
    return new BrokerProcess(port, folder, command, BrokerMain.READY, "", Optional.empty())
        .launch();
  }

  /** Creates a broker as operators do, from Artemis' own distribution, and starts it. */
  public static BrokerProcess startDistribution() {
    return startDistribution(FAST_JVM_OPTIONS);
  }

  /** As {@link #startDistribution()}, with only the given JVM options. */
  public static BrokerProcess startDistribution(List<String> jvmOptions) {
    int port = Ports.free();
    Path folder = newFolder();
    Path instance = folder.resolve("instance");
    create(folder, instance);
    ProcessBuilder command = new ProcessBuilder(instance.resolve("bin/artemis").toString(), "run");
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command
        .environment()
        .put("JAVA_ARGS", String.join(" ", jvmOptions) + " -Djustonce.broker.port=" + port);
    return new BrokerProcess(port, folder, command, "AMQ221007", "", Optional.empty()).launch();
  }

  private static void create(Path folder, Path instance) {
    ProcessBuilder create =
        new ProcessBuilder(
            BuildOutput.artemisHome().resolve("bin/artemis").toString(),
            "create",
            "--silent",
            "--require-login",
            "--user",
            BrokerUsers.ADMINISTRATOR,
            "--password",
            ServerSetup.BROKER_PASSWORD,
            "--no-autotune",
            "--no-web",
            instance.toString());
    create.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Path log = folder.resolve("create.log");
    create.redirectErrorStream(true).redirectOutput(log.toFile());
    try {
      if (create.start().waitFor() != 0) {
        throw new IllegalStateException(Files.readString(log));
      }
      Path etc = instance.resolve("etc");
      Files.writeString(etc.resolve("broker.xml"), Files.readString(CONFIGURATION));
      Files.writeString(
          etc.resolve("artemis-users.properties"),
          BrokerUsers.ROLES.keySet().stream()
              .map(user -> user + " = " + ServerSetup.BROKER_PASSWORD + "\n")
              .collect(Collectors.joining()));
      Files.writeString(
          etc.resolve("artemis-roles.properties"),
          BrokerUsers.ROLES.entrySet().stream()
              .collect(
                  Collectors.groupingBy(
                      user -> user.getValue(),
                      Collectors.mapping(user -> user.getKey(), Collectors.joining(","))))
              .entrySet()
              .stream()
              .map(role -> role.getKey() + " = " + role.getValue() + "\n")
              .collect(Collectors.joining()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  static String javaExecutable() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  static Path newFolder() {
    return UncheckedIo.get(
        () ->
            Files.createDirectories(
                ServerFolder.ofTests().resolve("broker-" + UUID.randomUUID()).toAbsolutePath()));
  }

  Path folder() {
    return folder;
  }

  public int port() {
    return port;
  }

  public String url() {
    return "tcp://127.0.0.1:" + port + urlParameters;
  }

  private BrokerProcess launch() {
    process =
        UncheckedIo.get(
            () ->
                command
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("console.log").toFile())
                    .start());
    await("the broker").until(this::isReady);
    return this;
  }

  private boolean isReady() {
    String console = log();
    if (!process.isAlive()) {
      throw new IllegalStateException(console);
    }
    return console.contains(readyMessage);
  }

  /** The broker's output since its last start. */
  public String log() {
    return UncheckedIo.get(() -> Files.readString(folder.resolve("console.log")));
  }

  /** Ends the process with SIGKILL; its messages stay on disk. */
  public void kill() {
    ProcessEnd.kill(process);
  }

  /** Ends the process with SIGTERM, as an operator does. */
  public void stop() {
    process.destroy();
    ProcessEnd.await(process);
  }

  public void restart() {
    launch();
  }

  /** Restarts the broker if its process has ended, or an I/O error has shut it down. */
  public void restartIfStopped() {
    if (hasShutDown()) {
      kill();
      restart();
    }
  }

  boolean hasShutDown() {
    return !process.isAlive() || log().contains(IO_ERROR_LOG_CODE);
  }

  public Optional<SmallDisk> disk() {
    return disk;
  }

  public boolean isRunning() {
    return process.isAlive();
  }

  /** Freezes the process with SIGSTOP: connections stay open, but nothing responds. */
  public void pause() {
    Signal.STOP.send(process.toHandle());
  }

  public void resume() {
    Signal.CONT.send(process.toHandle());
  }

  @Override
  public void close() {
    kill();
    disk.ifPresent(SmallDisk::close);
  }
}
