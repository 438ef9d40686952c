package org.justonce.it.compat;

import java.nio.file.Path;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.justonce.it.rig.ServerSetup;

/** The database of a server that does not run now. */
interface StoredDatabase {

  /** A server that has it, with an embedded broker. */
  ServerSetup server(String name, Path war);

  /** Lets the work have the rows while no server does. */
  void change(Consumer<DataSource> work);

  /** Keeps schema and rows in a file of the folder. */
  void save(Path folder);

  /** Makes an empty database what was kept in the folder. */
  void load(Path folder);
}
