package org.justonce.it.rig;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.UncheckedIo;

/** A PostgreSQL process for tests, with one database per application server or cluster. */
public final class Postgres implements AutoCloseable {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

  private final EmbeddedPostgres server;

  private Postgres(EmbeddedPostgres server) {
    this.server = server;
  }

  /** Starts a server that can log its statements. */
  public static Postgres start() {
    return start(StatementLog.switchOn(durable()));
  }

  /** Starts a server without a statement log, whose folder the build makes later. */
  public static Postgres startForUnitTest() {
    return start(durable());
  }

  /** Starts a server that counts the data blocks (pages) that each statement reads. */
  public static Postgres startCountingPages() {
    return start(durable().setServerConfig("shared_preload_libraries", "pg_stat_statements"));
  }

  /** Starts a server that offers TLS but does not require it. */
  public static Postgres startWithTls(TestCertificate certificate) {
    return start(
        durable()
            .setServerConfig("ssl", "on")
            .setServerConfig("ssl_cert_file", certificate.certificate().toString())
            .setServerConfig("ssl_key_file", certificate.key().toString()));
  }

  /** Restores the defaults of PostgreSQL, which EmbeddedPostgres turns off. */
  public static EmbeddedPostgres.Builder durable() {
    return EmbeddedPostgres.builder()
        .setServerConfig("fsync", "on")
        .setServerConfig("synchronous_commit", "on");
  }

  private static Postgres start(EmbeddedPostgres.Builder builder) {
    try {
      EmbeddedPostgres server =
          builder
              .setServerConfig("max_connections", "300")
              .setServerConfig("max_prepared_transactions", "20")
              .setPGStartupWait(START_TIMEOUT)
              .start();
      PostgresDatabase.createUser(server.getPostgresDatabase());
      return new Postgres(server);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path binFolder() {
    return Path.of(
        new JdbcRows(server.getPostgresDatabase())
            .run("SELECT setting FROM pg_config WHERE name = 'BINDIR'")
            .get(0));
  }

  public PostgresDatabase create(String name) {
    return PostgresDatabase.create(
        database -> server.getDatabase("postgres", database), server.getPort(), name);
  }

  @Override
  public void close() {
    UncheckedIo.run(server::close);
  }
}
