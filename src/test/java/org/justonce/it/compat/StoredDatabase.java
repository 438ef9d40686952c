package org.justonce.it.compat;

import java.nio.file.Path;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.justonce.it.rig.ServerSetup;

/** The database of a stopped server, which can be saved to a snapshot and restored from it. */
interface StoredDatabase {

  /** Returns the setup of a server that uses this database and an embedded broker. */
  ServerSetup serverSetup(String name, Path war);

  /** Runs the work on the database. No server may be using the database. */
  void withDataSource(Consumer<DataSource> work);

  /** Saves the schema and rows to a file in the folder. */
  void save(Path folder);

  /** Restores the snapshot in the folder into this database, which must be empty. */
  void load(Path folder);
}
