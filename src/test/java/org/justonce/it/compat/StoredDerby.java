package org.justonce.it.compat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.derby.jdbc.EmbeddedDataSource;
import org.justonce.fixture.JdbcRows;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerSetup;

/** A server's Derby database in {@code folder}, whose snapshot is a ZIP file of that folder. */
record StoredDerby(Path folder) implements StoredDatabase {

  private static final String SHUTDOWN_SQL_STATE = "08006";

  static {
    System.setProperty(
        "derby.stream.error.file", ServerFolder.ofTests().resolve("derby.log").toString());
  }

  @Override
  public ServerSetup serverSetup(String name, Path war) {
    return ServerSetup.derby(name, war);
  }

  @Override
  public void withDataSource(Consumer<DataSource> work) {
    EmbeddedDataSource dataSource = new EmbeddedDataSource();
    dataSource.setDatabaseName(folder.toString());
    work.accept(dataSource);
    dataSource.setShutdownDatabase("shutdown");
    try {
      dataSource.getConnection().close();
    } catch (SQLException e) {
      if (!e.getSQLState().equals(SHUTDOWN_SQL_STATE)) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Opens and shuts down the database first, so that the snapshot needs no crash recovery. */
  @Override
  public void save(Path snapshotFolder) {
    withDataSource(dataSource -> new JdbcRows(dataSource).run("VALUES 1"));
    removeAbsolutePath();
    zipIn(snapshotFolder).pack(folder);
  }

  /** Removes the comment in which Derby records the database's absolute path. */
  private void removeAbsolutePath() {
    Path properties = folder.resolve("service.properties");
    try {
      List<String> lines = Files.readAllLines(properties, StandardCharsets.ISO_8859_1);
      lines.removeIf(line -> line.startsWith("#") && line.contains(folder.toString()));
      Files.write(properties, lines, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void load(Path snapshotFolder) {
    zipIn(snapshotFolder).unpack(folder);
  }

  private static PackedFolder zipIn(Path snapshotFolder) {
    return new PackedFolder(snapshotFolder.resolve("database.zip"));
  }
}
