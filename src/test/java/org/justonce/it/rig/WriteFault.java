package org.justonce.it.rig;

import org.justonce.fixture.Rows;

/**
 * A trigger that makes PostgreSQL fail writes of certain rows with an SQL error, until it is
 * closed. Reads and other writes still work. A database can have one such trigger at a time.
 */
public record WriteFault(Rows rows) implements AutoCloseable {

  /** Fails the writes of one payment with the SQLState disk_full. */
  public static WriteFault forPayment(Rows rows, String providerRef) {
    return forPayment(rows, providerRef, "53100");
  }

  public static WriteFault forPayment(Rows rows, String providerRef, String sqlState) {
    return forRows(rows, "payment", "NEW.provider_ref = '" + providerRef + "'", sqlState);
  }

  /** Fails the writes of the table's rows that meet the SQL condition. */
  public static WriteFault forRows(Rows rows, String table, String condition, String sqlState) {
    rows.run("CREATE SEQUENCE full_disk");
    rows.run(
        """
        CREATE FUNCTION full_disk() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
        BEGIN
          PERFORM nextval('full_disk');
          RAISE EXCEPTION 'could not extend file' USING ERRCODE = '%s';
        END $$"""
            .formatted(sqlState));
    rows.run(
        """
        CREATE TRIGGER full_disk BEFORE INSERT OR UPDATE ON %s FOR EACH ROW
        WHEN (%s) EXECUTE FUNCTION full_disk()"""
            .formatted(table, condition));
    return new WriteFault(rows);
  }

  /** The number of failed writes. */
  public long attempts() {
    return rows.count("SELECT CASE WHEN is_called THEN last_value ELSE 0 END FROM full_disk");
  }

  @Override
  public void close() {
    rows.run("DROP FUNCTION full_disk CASCADE");
    rows.run("DROP SEQUENCE full_disk");
  }
}
