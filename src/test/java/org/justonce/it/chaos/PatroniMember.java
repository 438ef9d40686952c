package org.justonce.it.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Signal;

/** One machine of a {@link PatroniCluster}: a Patroni, and the PostgreSQL that it runs. */
final class PatroniMember {

  private final PatroniAccount account;
  private final String name;
  private final int port = Ports.free();
  private final int apiPort = Ports.free();
  private Process patroni;

  /** Writes the configuration. Patroni reads files alphabetically, so overrides.yml wins. */
  PatroniMember(PatroniAccount account, String name, String etcdSection) {
    this.account = account;
    this.name = name;
    try {
      Files.copy(
          Path.of("src/docs/examples/patroni.yml"),
          account.chown(Files.createDirectory(configuration())).resolve("example.yml"));
      account.chown(configuration().resolve("example.yml"));
      account.chown(
          Files.writeString(configuration().resolve("overrides.yml"), overrides(etcdSection)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The overrides turn off the watchdog, which would reset the machine that runs the tests. */
  private String overrides(String etcdSection) {
    return """
        name: %1$s
        restapi: {listen: '127.0.0.1:%2$d', connect_address: '127.0.0.1:%2$d'}
        %3$s
        postgresql:
          listen: 127.0.0.1:%4$d
          connect_address: 127.0.0.1:%4$d
          data_dir: %5$s
          bin_dir: %6$s
          pgpass: %5$s.pgpass
          parameters: {unix_socket_directories: ''}
        watchdog: {mode: 'off'}
        """
        .formatted(name, apiPort, etcdSection, port, dataFolder(), PatroniAccount.POSTGRES_BIN);
  }

  String name() {
    return name;
  }

  int port() {
    return port;
  }

  int apiPort() {
    return apiPort;
  }

  Path configuration() {
    return account.folder().resolve(name + "-configuration");
  }

  Path dataFolder() {
    return account.folder().resolve(name);
  }

  /** SQL access to this member as the superuser. */
  Rows rows() {
    return new JdbcRows(PatroniCluster.superuser(List.of(port), "postgres", "any"));
  }

  /** Whether this member's PostgreSQL responds and accepts writes. */
  boolean isPrimary() {
    try {
      return rows().run("SELECT pg_is_in_recovery()").contains("f");
    } catch (IllegalStateException e) {
      return false;
    }
  }

  void start() {
    patroni = account.start(name, "patroni", configuration().toString());
  }

  /** Stops Patroni with SIGTERM, upon which Patroni stops PostgreSQL. */
  void stop() {
    patroni.destroy();
    ProcessEnd.await(patroni);
  }

  /** Kills Patroni and PostgreSQL, freezing both first so that neither reacts to the other. */
  void kill() {
    if (patroni != null) {
      freeze();
      List<ProcessHandle> all = Stream.concat(patroni.descendants(), postgresProcesses()).toList();
      ProcessEnd.kill(patroni);
      all.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Stops all its processes with SIGSTOP: connections stay open, and nothing responds. */
  void freeze() {
    if (patroni.isAlive()) {
      Signal.STOP.send(patroni.toHandle());
    }
    postmaster().ifPresent(Signal.STOP::send);
    postgresProcesses().forEach(Signal.STOP::send);
  }

  /** Resumes only PostgreSQL, which is not demoted while Patroni stays frozen. */
  void resumeOnlyPostgres() {
    postgresProcesses().forEach(Signal.CONT::send);
  }

  /** Resumes the frozen Patroni and PostgreSQL. */
  void thaw() {
    resumeOnlyPostgres();
    Signal.CONT.send(patroni.toHandle());
  }

  ProcessHandle walReceiver() {
    long pid = rows().count("SELECT pid FROM pg_stat_wal_receiver");
    return postgresProcesses().filter(process -> process.pid() == pid).findAny().orElseThrow();
  }

  private Stream<ProcessHandle> postgresProcesses() {
    return postmaster().stream()
        .flatMap(postmaster -> Stream.concat(postmaster.children(), Stream.of(postmaster)));
  }

  /**
   * Finds PostgreSQL's main process by its pid file, because Patroni detaches it. After a kill the
   * file is stale and may name an unrelated process, so the command line is checked.
   */
  private Optional<ProcessHandle> postmaster() {
    try {
      return Files.readString(dataFolder().resolve("postmaster.pid"))
          .lines()
          .findFirst()
          .flatMap(pid -> ProcessHandle.of(Math.abs(Long.parseLong(pid))))
          .filter(
              process -> process.info().commandLine().orElse("").contains(dataFolder().toString()));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
