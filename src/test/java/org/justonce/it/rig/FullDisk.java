package org.justonce.it.rig;

/**
 * A PostgreSQL that fails to write some rows, as when its disk has no room for them. It answers and
 * can be read, and takes other rows.
 *
 * @param rows of the database; it can have one such failure at a time
 */
public record FullDisk(Rows rows) implements AutoCloseable {

  /** Until it is closed. */
  public static FullDisk forPayment(Rows rows, String providerRef) {
    return forPayment(rows, providerRef, "53100");
  }

  /** Which fails with another SQLState. */
  public static FullDisk forPayment(Rows rows, String providerRef, String sqlState) {
    return forRows(rows, "payment", "NEW.provider_ref = '" + providerRef + "'", sqlState);
  }

  /** For the rows of a table that fulfil the condition. */
  public static FullDisk forRows(Rows rows, String table, String condition, String sqlState) {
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
    return new FullDisk(rows);
  }

  /** How often it was tried to write such a row; 1 also when it was not. */
  public long tries() {
    return rows.count("SELECT last_value FROM full_disk");
  }

  @Override
  public void close() {
    rows.run("DROP FUNCTION full_disk CASCADE");
    rows.run("DROP SEQUENCE full_disk");
  }
}
