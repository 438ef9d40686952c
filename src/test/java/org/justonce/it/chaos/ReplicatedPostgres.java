package org.justonce.it.chaos;

import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Optional;
import org.justonce.it.rig.Postgres;
import org.justonce.it.rig.PostgresDatabase;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Two PostgreSQL, as src/docs/installation.md has them: no commit of the primary is answered before
 * the standby has it, and that can take over.
 */
final class ReplicatedPostgres implements AutoCloseable {

  private static final String STANDBY = "standby";

  private PostgresProcess primary;
  private PostgresProcess standby;

  private ReplicatedPostgres(PostgresProcess primary, PostgresProcess standby) {
    this.primary = primary;
    this.standby = standby;
  }

  static ReplicatedPostgres start(Postgres installed, String name) {
    ReplicatedPostgres both =
        new ReplicatedPostgres(
            PostgresProcess.start(installed, name + "-1", Optional.empty()),
            PostgresProcess.prepare(installed, name + "-2"));
    both.replicate();
    return both;
  }

  PostgresProcess primary() {
    return primary;
  }

  PostgresProcess standby() {
    return standby;
  }

  /** Where servers find the primary, whichever it is. */
  List<Integer> ports() {
    return List.of(primary.port(), standby.port());
  }

  /** The standby begins anew, with what the primary has. */
  void replicate() {
    primary.stop();
    standby.copy(primary);
    standby.follow(primary, STANDBY);
    primary.configure("synchronous_standby_names = '%s'%n".formatted(STANDBY));
    primary.restart();
    standby.restart();
  }

  /** The primary is lost, and the standby takes its place; there is no other one then. */
  void failOver() {
    String written = primary.rows().run("SELECT pg_current_wal_flush_lsn()").get(0);
    await("the standby has what a primary that was killed before has not waited for")
        .until(
            () ->
                primary
                        .rows()
                        .count(
                            "SELECT count(*) FROM pg_stat_replication WHERE flush_lsn >= ?::pg_lsn",
                            written)
                    == 1);
    primary.kill();
    standby.rows().run("SELECT pg_promote()");
    PostgresProcess lost = primary;
    primary = standby;
    standby = lost;
  }

  /** Creates a database, which tests find on whichever is the primary. */
  PostgresDatabase create(String name) {
    PostgresDatabase created = primary.create(name);
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(
        "jdbc:postgresql://%1$s:%2$d,%1$s:%3$d/%4$s?user=postgres&targetServerType=primary&hostRecheckSeconds=0"
            .formatted(created.host(), primary.port(), standby.port(), name));
    return new PostgresDatabase(created.host(), created.port(), name, source);
  }

  @Override
  public void close() {
    primary.close();
    standby.close();
  }
}
