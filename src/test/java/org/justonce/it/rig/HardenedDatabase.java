package org.justonce.it.rig;

import java.nio.file.Files;
import javax.sql.DataSource;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.UncheckedIo;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A PostgreSQL database under a publication of all tables, whose separate owner has revoked all
 * default privileges. The nodes' user has only what it is granted afterwards.
 */
public record HardenedDatabase(PGSimpleDataSource superuser) {

  public static final String OWNER = "schema_owner";

  /** It also hands over the existing objects, as if the owner had created them. */
  private static final String HARDEN =
      """
      DO $$ DECLARE object text; BEGIN
        IF to_regrole('%1$s') IS NULL THEN CREATE ROLE %1$s LOGIN; END IF;
        IF to_regrole('%3$s') IS NULL THEN CREATE ROLE %3$s LOGIN; END IF;
        FOR object IN SELECT 'TABLE ' || tablename FROM pg_tables WHERE schemaname = 'public'
            UNION SELECT 'FUNCTION ' || proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace LOOP
          EXECUTE 'ALTER ' || object || ' OWNER TO %1$s';
        END LOOP;
      END $$;
      ALTER DATABASE %2$s OWNER TO %1$s;
      ALTER SCHEMA public OWNER TO %1$s;
      REVOKE ALL ON DATABASE %2$s FROM PUBLIC;
      REVOKE ALL ON SCHEMA public FROM PUBLIC;
      REVOKE ALL ON ALL FUNCTIONS IN SCHEMA public FROM PUBLIC;
      ALTER DEFAULT PRIVILEGES FOR ROLE %1$s REVOKE ALL ON FUNCTIONS FROM PUBLIC;
      ALTER DEFAULT PRIVILEGES FOR ROLE %1$s REVOKE ALL ON TYPES FROM PUBLIC;
      CREATE PUBLICATION everything FOR ALL TABLES""";

  /** Hardens the database, and lets its owner run the grants of the manual. */
  public static HardenedDatabase withTheManualsGrants(DataSource superuser) {
    HardenedDatabase database = new HardenedDatabase((PGSimpleDataSource) superuser);
    String name = database.superuser.getDatabaseName();
    new JdbcRows(superuser).run(HARDEN.formatted(OWNER, name, PostgresDatabase.USER));
    new JdbcRows(database.asOwner())
        .run(
            sqlOfTheManual("run/upgrade.md", "## Migrate separately")
                .replace("DATABASE justonce", "DATABASE " + name));
    return database;
  }

  /** Returns the page's first {@code sql} block below the heading. */
  public static String sqlOfTheManual(String page, String heading) {
    String text = UncheckedIo.get(() -> Files.readString(Manual.page(page)));
    return text.split("\n" + heading + "\n", -1)[1].split("```sql\n", -1)[1].split("```", -1)[0];
  }

  public DataSource asOwner() {
    return as(OWNER);
  }

  public DataSource asNode() {
    return as(PostgresDatabase.USER);
  }

  private DataSource as(String user) {
    PGSimpleDataSource dataSource = new PGSimpleDataSource();
    dataSource.setPortNumbers(superuser.getPortNumbers());
    dataSource.setDatabaseName(superuser.getDatabaseName());
    dataSource.setUser(user);
    return dataSource;
  }
}
