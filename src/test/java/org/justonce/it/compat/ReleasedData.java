package org.justonce.it.compat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonWriter;
import jakarta.json.JsonWriterFactory;
import jakarta.json.stream.JsonGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.justonce.it.rig.JdbcRows;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.Rows;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerSetup;

/**
 * What a release had stored when its server was stopped, and what its users had been told: a
 * database, the folder of the embedded broker, and {@code memory.json}. {@link ReleasedDataWriter}
 * makes it.
 *
 * @param files where it is kept
 * @param folder where a server has it
 * @param database which a server has it in
 */
record ReleasedData(Path files, Path folder, StoredDatabase database) {

  /** The field of the memory with the settings that the data need; absent for none. */
  static final String SETTINGS = "settings";

  /** The year 9999 stands for "never", and is not moved. */
  static final Pattern INSTANT = Pattern.compile("2\\d{3}-\\d\\d-\\d\\dT[0-9:.]+Z");

  private static final Path ALL = Path.of("src/test/resources/released");
  private static final String STOPPED_AT = "stoppedAt";

  /**
   * Of a server with everything embedded.
   *
   * @param release the name of its folder
   */
  static ReleasedData onDerby(String release) {
    Path folder = folder(release, "derby");
    return new ReleasedData(
        ALL.resolve(release).resolve("derby"), folder, new StoredDerby(folder.resolve("derby")));
  }

  /** Of a server whose broker is embedded. */
  static ReleasedData onPostgres(String release, PostgresDatabase database) {
    return new ReleasedData(
        ALL.resolve(release).resolve("postgres"),
        folder(release, "postgres"),
        new StoredPostgres(database));
  }

  private static Path folder(String release, String kind) {
    Path folder = ServerFolder.ofTests().resolve("data-of-" + release + "-" + kind);
    ServerFolder.delete(folder);
    try {
      return Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A server that has these data. */
  ServerSetup server(String name, Path war) {
    return database.server(name, war).with("justonce.data.dir", folder.toString());
  }

  /**
   * The server with these settings.
   *
   * @param settings null for none
   */
  static ServerSetup with(JsonObject settings, ServerSetup server) {
    ServerSetup changed = server;
    for (String name : settings == null ? Set.<String>of() : settings.keySet()) {
      changed = changed.with(name, settings.getString(name));
    }
    return changed;
  }

  private Path memoryFile() {
    return files.resolve("memory.json");
  }

  private PackedFolder packedBroker() {
    return new PackedFolder(files.resolve("broker.zip"));
  }

  private Path broker() {
    return folder.resolve("broker");
  }

  /** Keeps what the server, which has ended, has stored. */
  void save(JsonObject memory) {
    try {
      Files.createDirectories(files);
      database.save(files);
      packedBroker().pack(broker());
      JsonWriterFactory pretty =
          Json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true));
      try (JsonWriter writer = pretty.createWriter(Files.newBufferedWriter(memoryFile()))) {
        writer.write(
            Json.createObjectBuilder(memory).add(STOPPED_AT, Instant.now().toString()).build());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What the users had been told. */
  JsonObject memory() {
    try (JsonReader reader = Json.createReader(Files.newBufferedReader(memoryFile()))) {
      return reader.readObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Lays the data down for a server, as if the release had been stopped just now: all times in the
   * database are later by the same, and nothing else is changed but by the given change.
   *
   * @return by how much they are later
   */
  Duration layDown(Consumer<Rows> change) {
    database.load(files);
    packedBroker().unpack(broker());
    Instant stoppedAt = Instant.parse(memory().getString(STOPPED_AT));
    Duration age = Duration.ofSeconds(stoppedAt.until(Instant.now(), ChronoUnit.SECONDS));
    database.change(
        dataSource -> {
          moveTimes(dataSource, age);
          change.accept(new JdbcRows(dataSource));
        });
    return age;
  }

  /** The text with each time in it moved. */
  static String moved(String text, Duration by) {
    return INSTANT
        .matcher(text)
        .replaceAll(time -> Instant.parse(time.group()).plus(by).toString());
  }

  /** An order has the deadline of its hold once more, in JSON. */
  private static List<String> changesOfCopiedHolds(Rows rows, Duration by) {
    return rows
        .run("SELECT authorization_json FROM customer_order WHERE authorization_json IS NOT NULL")
        .stream()
        .map(
            hold ->
                "UPDATE customer_order SET authorization_json = '%s' WHERE authorization_json = '%s'"
                    .formatted(moved(hold, by), hold))
        .toList();
  }

  private static void moveTimes(DataSource dataSource, Duration by) {
    Rows rows = new JdbcRows(dataSource);
    for (String change : changesOfTimes(dataSource, by)) {
      rows.run(change);
    }
  }

  private static List<String> changesOfTimes(DataSource dataSource, Duration by) {
    try (Connection connection = dataSource.getConnection();
        ResultSet columns =
            connection.getMetaData().getColumns(null, connection.getSchema(), "%", "%")) {
      List<String> changes = new ArrayList<>();
      while (columns.next()) {
        if (columns.getInt("DATA_TYPE") == Types.TIMESTAMP) {
          changes.add(
              "UPDATE \"%1$s\" SET \"%2$s\" = {fn TIMESTAMPADD(SQL_TSI_SECOND, %3$d, \"%2$s\")} WHERE \"%2$s\" < {ts '9000-01-01 00:00:00'}"
                  .formatted(
                      columns.getString("TABLE_NAME"),
                      columns.getString("COLUMN_NAME"),
                      by.toSeconds()));
        } else if (columns.getString("COLUMN_NAME").equalsIgnoreCase("authorization_json")) {
          changes.addAll(changesOfCopiedHolds(new JdbcRows(dataSource), by));
        }
      }
      return changes;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
