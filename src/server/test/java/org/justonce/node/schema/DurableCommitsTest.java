package org.justonce.node.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.Rows;
import org.justonce.setting.CheckSettings;
import org.postgresql.ds.PGSimpleDataSource;

/** The unit tests' PostgreSQL has {@code fsync} and {@code synchronous_commit} off. */
@OnPostgres
class DurableCommitsTest {

  @Test
  void aServerWithoutFsyncIsRejected(DataSource dataSource) {
    assertThatThrownBy(() -> FsyncCheck.verify(dataSource)).hasMessageEndingWith("Set fsync = on");
  }

  @Test
  @Tag("landing")
  void migrateCommitsDurably(DataSource dataSource) throws SQLException {
    Rows rows = new JdbcRows(dataSource);
    rows.run("CREATE SCHEMA watch");
    rows.run("CREATE TABLE watch.seen (setting text)");
    rows.run(
        "CREATE FUNCTION watch.note() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO watch.seen VALUES (current_setting('synchronous_commit')); END $$");
    rows.run("CREATE EVENT TRIGGER note ON ddl_command_end EXECUTE FUNCTION watch.note()");
    PGSimpleDataSource direct = dataSource.unwrap(PGSimpleDataSource.class);
    CheckSettings settings =
        new CheckSettings(
            Map.of(
                "JUSTONCE_DB_PORT",
                String.valueOf(direct.getPortNumbers()[0]),
                "JUSTONCE_DB_NAME",
                direct.getDatabaseName(),
                "JUSTONCE_DB_USER",
                "postgres",
                "JUSTONCE_DB_PASSWORD",
                "trusted"));

    assertThat(MigrateCommand.run(settings, true)).contains("set_config('synchronous_commit'");
    MigrateCommand.run(settings, false);

    assertThat(rows.run("SHOW synchronous_commit")).containsExactly("off");
    assertThat(rows.run("SELECT DISTINCT setting FROM watch.seen")).containsExactly("on");
  }
}
