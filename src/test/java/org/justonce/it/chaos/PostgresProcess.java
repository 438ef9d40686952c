package org.justonce.it.chaos;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.justonce.fixture.Folders;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Postgres;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.Signal;
import org.justonce.it.rig.SmallDisk;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A PostgreSQL server that tests can kill, stop, pause and restart, and whose disk they can fill.
 * Its commits are durable, and it keeps its data and its port across restarts.
 */
final class PostgresProcess implements AutoCloseable {

  private static final String LOOPBACK = "127.0.0.1";
  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

  /** The file that ALTER SYSTEM writes, which PostgreSQL reads last. */
  private static final String SETTINGS_FILE = "postgresql.auto.conf";

  private final Path binFolder;
  private final Path log;
  private final Path data;
  private final Optional<SmallDisk> disk;
  private final int port = Ports.free();
  private Process process;

  private PostgresProcess(Path binFolder, String name, Optional<SmallDisk> disk) {
    Path folder = ServerFolder.ofTests().toAbsolutePath();
    this.binFolder = binFolder;
    this.log = folder.resolve("postgres-" + name + ".log");
    this.data =
        disk.map(SmallDisk::folder).orElse(folder).resolve("postgres-" + name).toAbsolutePath();
    this.disk = disk;
  }

  /** Starts an empty server from the installation's binaries. Closing it closes the data disk. */
  static PostgresProcess start(Postgres installation, String name, Optional<SmallDisk> disk) {
    return start(installation.binFolder(), name, disk);
  }

  static PostgresProcess start(Path binFolder, String name, Optional<SmallDisk> disk) {
    PostgresProcess postgres = new PostgresProcess(binFolder, name, disk);
    postgres.initialize();
    postgres.restart();
    PostgresDatabase.createUser(postgres.dataSource("postgres"));
    return postgres;
  }

  /** Returns a stopped server without data, to be filled by {@link #copyDataFrom}. */
  static PostgresProcess prepare(Postgres installation, String name) {
    return new PostgresProcess(installation.binFolder(), name, Optional.empty());
  }

  private void initialize() {
    Folders.delete(data);
    try {
      Files.createDirectories(log.getParent());
      Files.deleteIfExists(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Process initdb =
        launch(
            "initdb",
            "--auth=trust",
            "--username=postgres",
            "--encoding=UTF-8",
            "--no-locale",
            "--no-sync",
            "--pgdata=" + data);
    ProcessEnd.await(initdb);
    if (initdb.exitValue() != 0) {
      throw new IllegalStateException("initdb has failed, see " + log);
    }
  }

  private Process launch(String program, String... arguments) {
    List<String> command = new ArrayList<>(disk.map(SmallDisk::commandPrefix).orElse(List.of()));
    if (disk.isPresent() || isRoot()) {
      // PostgreSQL refuses to run as root. In a user namespace without mappings, no user is root.
      command.addAll(List.of("unshare", "--user"));
    }
    command.add(binFolder.resolve(program).toString());
    command.addAll(List.of(arguments));
    try {
      return new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isRoot() {
    try {
      return Files.getAttribute(log.getParent(), "unix:uid").equals(0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int port() {
    return port;
  }

  Optional<SmallDisk> disk() {
    return disk;
  }

  /** Kills all processes with SIGKILL. The postmaster is frozen first, so it starts no new ones. */
  void kill() {
    Signal.STOP.send(process.toHandle());
    List<ProcessHandle> all = processes();
    all.forEach(Signal.KILL::send);
    all.forEach(each -> each.onExit().join());
    ProcessEnd.await(process);
  }

  /** Performs a fast shutdown, which does not wait for clients and keeps all commits. */
  void stop() {
    Signal.INT.send(process.toHandle());
    ProcessEnd.await(process);
  }

  /** Freezes all processes with SIGSTOP: connections stay open, but nothing responds. */
  void pause() {
    processes().forEach(Signal.STOP::send);
  }

  void resume() {
    processes().forEach(Signal.CONT::send);
  }

  /** The postmaster, followed by its children. */
  private List<ProcessHandle> processes() {
    return Stream.concat(Stream.of(process.toHandle()), process.children()).toList();
  }

  boolean isRunning() {
    return process.isAlive();
  }

  /** Starts the server unless it is running, retrying until it accepts connections. */
  void restart() {
    await("PostgreSQL, see " + log).atMost(START_TIMEOUT).until(this::tryStart);
  }

  private boolean tryStart() {
    if (process == null || !process.isAlive()) {
      process =
          launch(
              "postgres",
              "-D",
              data.toString(),
              "-p",
              String.valueOf(port),
              "-c",
              "listen_addresses=" + LOOPBACK,
              "-c",
              "unix_socket_directories=",
              "-c",
              "max_connections=300",
              "-c",
              "max_wal_size=128MB");
    }
    try (Connection connection = dataSource("postgres").getConnection()) {
      return connection.isValid(1);
    } catch (SQLException e) {
      return false;
    }
  }

  /** Replaces the data with a copy of the other server's data. Both servers must be stopped. */
  void copyDataFrom(PostgresProcess other) {
    Folders.delete(data);
    try (Stream<Path> paths = Files.walk(other.data)) {
      for (Path path : paths.toList()) {
        Files.copy(
            path, data.resolve(other.data.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes this server a standby of the primary from its next start on. */
  void replicateFrom(PostgresProcess primary, String name) {
    try {
      Files.writeString(
          data.resolve(SETTINGS_FILE),
          "primary_conninfo = 'host=%s port=%d user=postgres application_name=%s'\n"
              .formatted(LOOPBACK, primary.port, name));
      Files.createFile(data.resolve("standby.signal"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  PostgresDatabase createDatabase(String name) {
    return PostgresDatabase.create(this::dataSource, port, name);
  }

  /** SQL access as the superuser. */
  Rows rows() {
    return new JdbcRows(dataSource("postgres"));
  }

  private DataSource dataSource(String database) {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setServerNames(new String[] {LOOPBACK});
    source.setPortNumbers(new int[] {port});
    source.setDatabaseName(database);
    source.setUser("postgres");
    return source;
  }

  @Override
  public void close() {
    if (process != null && process.isAlive()) {
      kill();
    }
    disk.ifPresent(SmallDisk::close);
  }
}
